package io.quorate.bench.node;

import java.io.IOException;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** A system and its settings. */
enum Contender {
  QUORATE("Quorate"),
  AERON("Aeron, backing off"),
  AERON_YIELDING("Aeron, yielding"),
  RATIS("Ratis, defaults"),
  RATIS_TUNED("Ratis, tuned"),
  JRAFT("SOFAJRaft, defaults"),
  JRAFT_TUNED("SOFAJRaft, tuned");

  private final String title;

  Contender(String title) {
    this.title = title;
  }

  String title() {
    return title;
  }

  /** The title without the settings. */
  String system() {
    return title.split(",", 2)[0];
  }

  Member start(Member.Setup setup) throws IOException {
    return switch (this) {
      case QUORATE -> new QuorateMember(setup);
      case AERON -> new AeronMember(setup, BackoffIdleStrategy::new);
      case AERON_YIELDING -> new AeronMember(setup, YieldingIdleStrategy::new);
      case RATIS, RATIS_TUNED -> new RatisMember(setup, this == RATIS_TUNED);
      case JRAFT, JRAFT_TUNED -> new JRaftMember(setup, this == JRAFT_TUNED);
    };
  }
}
