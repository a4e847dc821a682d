package io.quorate.fabric.operate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.FabricFile;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Sessions;
import io.quorate.paxos.message.Message.Refusal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** An operator who wants a group of S1, S2 and S3 changed, to which S4 and S5 may belong. */
final class OperatorTest {

  private static final PaxosGroup GROUP =
      FabricFile.read(
              Path.of(System.getProperty("quorate.root", ".."), "fabrics/wan-three-standby.yaml"))
          .group();
  private static final Change REPLACE_S2 =
      new Change.Steps(List.of("S2"), List.of("S4"), List.of());

  private final List<String> settled = new ArrayList<>();
  private final Operator operator =
      new Operator(GROUP, (wish, why) -> settled.add(why == null ? wish : wish + ": " + why));

  /** Knows what it is told to know, and keeps what it is asked for. */
  private static final class Leader implements Operator.Leader {
    Configuration newest = GROUP.initial();
    boolean inForce = true;
    @Nullable String objection;
    final List<Value> asked = new ArrayList<>();

    Configuration lastAsked() {
      return Objects.requireNonNull(ConfigurationFormat.read(asked.getLast().bytes()));
    }

    @Override
    public Configuration newest() {
      return newest;
    }

    @Override
    public boolean isInForce() {
      return inForce;
    }

    @Override
    public @Nullable String objection(Configuration next) {
      return objection;
    }

    @Override
    public void propose(Value change) {
      asked.add(change);
    }
  }

  private static Refusal refusal(Value of, Refusal.Reason reason) {
    return new Refusal(of.session(), of.sequence(), reason, 0);
  }

  @Test
  void asksForTheSameAgainUntilItIsInForce() {
    Leader leader = new Leader();
    operator.want(REPLACE_S2);

    operator.goOn(null);
    operator.goOn(leader);
    operator.goOn(leader);

    assertThat(leader.asked).hasSize(2);
    assertThat(leader.asked.getFirst()).isEqualTo(leader.asked.getLast());
    assertThat(leader.lastAsked().acceptors()).containsExactly(1, 3, 4);

    leader.newest = leader.lastAsked();
    leader.inForce = false;
    operator.goOn(leader);
    assertThat(operator.pending()).containsExactly("remove S2 add S4");

    leader.inForce = true;
    operator.goOn(leader);
    assertThat(operator.pending()).isEmpty();
    assertThat(settled).containsExactly("remove S2 add S4");
    assertThat(leader.asked).hasSize(2);
  }

  @Test
  void eachWishFollowsTheOneBefore() {
    Leader leader = new Leader();
    operator.want(REPLACE_S2);
    operator.want(new Change.Steps(List.of("S4"), List.of("S2"), List.of()));

    operator.goOn(leader);
    leader.newest = leader.lastAsked();
    operator.goOn(leader);

    assertThat(leader.lastAsked().version()).isEqualTo(2);
    assertThat(leader.lastAsked().acceptors()).containsExactly(1, 2, 3);
    assertThat(leader.asked.getLast().sequence()).isGreaterThan(leader.asked.getFirst().sequence());
  }

  @Test
  void isToldWhatIsImpossibleAndGoesOn() {
    Leader leader = new Leader();
    operator.want(new Change.Steps(List.of("S1", "S2", "S3"), List.of(), List.of()));
    operator.want(REPLACE_S2);

    operator.goOn(leader);
    assertThat(settled).singleElement().asString().startsWith("remove S1 S2 S3: ");

    Value asked = leader.asked.getLast();
    operator.answered(asked.sequence(), refusal(asked, Refusal.Reason.UNFIT));
    leader.objection = "S4 is not fit";
    operator.goOn(leader);

    assertThat(settled).hasSize(2).last().isEqualTo("remove S2 add S4: S4 is not fit");
    assertThat(operator.pending()).isEmpty();
  }

  @Test
  void asksAgainWhenAnEarlierChangeWasInTheWayAndTheRefusalIsOld() {
    Leader leader = new Leader();
    operator.want(REPLACE_S2);
    operator.goOn(leader);

    Value asked = leader.asked.getLast();
    operator.answered(asked.sequence(), refusal(asked, Refusal.Reason.UNFIT));
    operator.goOn(leader);

    assertThat(settled).isEmpty();
    assertThat(leader.asked).hasSize(2);
  }

  @Test
  void doesNotAskWhoeverLeadsAndLagsBehind() {
    Leader leader = new Leader();
    operator.want(REPLACE_S2);
    operator.goOn(leader);
    leader.newest = leader.lastAsked();
    operator.goOn(leader);
    operator.want(new Change.Steps(List.of("S3"), List.of(), List.of()));
    Leader behind = new Leader();

    operator.goOn(behind);

    assertThat(behind.asked).isEmpty();
    assertThat(operator.pending()).containsExactly("remove S3");
  }

  @Test
  void aRequestThatWasAnsweredIsNotUsedAgain() {
    Leader leader = new Leader();
    operator.want(REPLACE_S2);
    operator.goOn(leader);
    Value first = leader.asked.getLast();

    operator.answered(first.sequence(), null);
    operator.goOn(leader);
    Value second = leader.asked.getLast();
    assertThat(second.sequence()).isEqualTo(first.sequence() + 1);

    Refusal expired =
        new Refusal(second.session(), second.sequence(), Refusal.Reason.EXPIRED, 0, 1_000);
    operator.answered(second.sequence(), expired);
    operator.goOn(leader);
    assertThat(leader.asked.getLast().sequence())
        .as("ahead of a horizon that goes on rising")
        .isBetween(100_000L, 1_000 + Sessions.LEAP_MAX);
  }
}
