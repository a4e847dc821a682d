package com.example.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.testkit.Trial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Trials of jgroups-raft. {@link JGroupsRaftAloneTest} confirms what they find. */
@Tag("long")
final class JGroupsRaftTest {
  private static final int OTHER_FAILURES_MAX = 30;
  private static final Pattern FAILURE = Pattern.compile("failed with seed (\\d+):\\s+[^:]+");

  @TempDir Path runs;

  private Trial trial(Supplier<OrderingProtocol> members) {
    return Trial.protocol(members).keptIn(runs).shrinking(Duration.ZERO);
  }

  private static OrderingProtocol withoutReads(boolean sendsCommitsImmediately) {
    JGroupsRaftMember member =
        new JGroupsRaftMember() {
          @Override
          public Set<Feature> features() {
            return Set.of(Feature.LONG_MESSAGES);
          }
        };
    member.raft.sendCommitsImmediately(sendsCommitsImmediately);
    return member;
  }

  @Test
  void itPassesWithoutFaults() {
    Trial trial = trial(JGroupsRaftMember::new).withoutFaults().longestRun(Duration.ofMillis(500));

    assertThat(trial.runs(3).check().answered()).isPositive();
  }

  /** A trial ends at the first of the library's bugs that it meets, so this goes on past others. */
  private void assertFound(Supplier<OrderingProtocol> members, String... words) {
    List<String> others = new ArrayList<>();
    for (long seed = 1; others.size() < OTHER_FAILURES_MAX; ) {
      Throwable failure = catchThrowable(trial(members).named("from" + seed).seed(seed)::check);
      assertThat(failure).as("a failure from seed %d on, after %s", seed, others).isNotNull();
      String message = String.valueOf(failure.getMessage());
      if (Stream.of(words).allMatch(message::contains)) {
        return;
      }
      Matcher failed = FAILURE.matcher(message);
      assertThat(failed.find()).as(message).isTrue();
      others.add(failed.group());
      seed = Long.parseLong(failed.group(1)) + 1;
    }
    fail("no failure has %s: %s", List.of(words), others);
  }

  @Test
  void aStaleReadIsFound() {
    assertFound(JGroupsRaftMember::new, "fresh reads: ");
  }

  @Test
  void twoValuesInASlotAreFoundIfCommitsAreSentImmediately() {
    assertFound(() -> withoutReads(true), "agreement: ");
  }

  @Test
  void twoLeadersInATermAreFound() {
    assertFound(() -> withoutReads(false), "Changing leader", "illegally");
  }
}
