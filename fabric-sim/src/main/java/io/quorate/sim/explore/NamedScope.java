package io.quorate.sim.explore;

import static io.quorate.sim.explore.Allowance.CRASH;
import static io.quorate.sim.explore.Allowance.HAND_OVER;
import static io.quorate.sim.explore.Allowance.LOSS;
import static io.quorate.sim.explore.Allowance.LOST_DISK;
import static io.quorate.sim.explore.Allowance.READ;
import static io.quorate.sim.explore.Allowance.REORDERING;
import static io.quorate.sim.explore.Allowance.RETRY;
import static io.quorate.sim.explore.Allowance.ROLLBACK;
import static io.quorate.sim.explore.Allowance.TICK;
import static io.quorate.sim.explore.Allowance.TIMEOUT;
import static io.quorate.sim.explore.Allowance.VALUE;

import io.quorate.sim.explore.GroupSettings.Feature;
import java.util.List;
import java.util.Locale;

/**
 * The scopes in the table of {@code docs/reference/scopes.md}. Together they reach every situation.
 */
public enum NamedScope {
  DURABLE(scope(1, 1).with(LOSS, 1).with(CRASH, 1)),
  ELECTION(scope(1, 2).with(Feature.ALL_VOTES)),
  VOLATILE(scope(1, 1).with(LOSS, 1).with(CRASH, 1).with(Feature.VOLATILE)),
  BATCHES(scope(4, 1).with(Feature.BATCHES).with(Feature.STATE_MACHINE)),
  HAND_OVERS(scope(1, 0).with(HAND_OVER, 1).with(READ, 1)),
  RETRIES(
      scope(0, 0)
          .with(RETRY, 1)
          .with(HAND_OVER, 1)
          .with(Feature.STATE_MACHINE)
          .after(
              Opening.of("S2 has replaced S1, and has not heard of S1's last two proposals")
                  .isolate(1)
                  .request(1)
                  .request(1)
                  .timeout(3)
                  .timeout(2)
                  .isolate(Opening.NOBODY)
                  .timeout(2))),
  READS(scope(1, 1).with(READ, 1).only(TIMEOUT, 2).after(suspicion())),
  WINDOW(
      scope(1, 2)
          .withWindow(1)
          .with(Feature.STATE_MACHINE)
          .after(
              Opening.of("S3 has missed a write and a heartbeat")
                  .isolate(3)
                  .request(1)
                  .timeout(1))),
  SNAPSHOT(
      scope(1, 2)
          .with(RETRY, 1)
          .withWindow(1)
          .with(Feature.STATE_MACHINE)
          .after(
              Opening.of("S3 has missed two writes").isolate(3).request(1).timeout(1).request(1))),
  REMOVAL(scope(1, 1).only(TIMEOUT, 1).withWindow(1).withChanges(List.of(List.of(2, 3)))),
  CHANGE_AND_ELECTION(
      scope(0, 1)
          .only(TIMEOUT, 2)
          .withWindow(1)
          .after(suspicion())
          .withChanges(List.of(List.of(2, 3)))),
  RANGE(
      scope(0, 1)
          .only(TIMEOUT, 2)
          .withWindow(2)
          .after(suspicion())
          .withChanges(List.of(List.of(1, 2)))),
  REPLACEMENT(
      scope(1, 1)
          .only(VALUE, 1)
          .only(TIMEOUT, 1)
          .withWindow(1)
          .after(
              Opening.of("S4 is to replace S3, and has caught up while S2 was cut off")
                  .isolate(2)
                  .change(1)
                  .timeout(1)
                  .timeout(4))
          .withChanges(List.of(List.of(1, 2, 4)))),
  LOST_DISKS(scope(1, 1).with(LOST_DISK, 1).after(suspicion())),
  ROLLBACKS(scope(1, 1).only(TIMEOUT, 3).with(LOSS, 1).with(ROLLBACK, 1)),
  RESTORED_LEADER(
      scope(1, 1)
          .only(VALUE, 2)
          .only(TIMEOUT, 3)
          .with(ROLLBACK, 1)
          .only(ROLLBACK, 2)
          .with(LOSS, 2)
          .with(REORDERING, 1)
          .after(
              Opening.of("S2 has replaced S1, which has not heard of that")
                  .isolate(1)
                  .timeout(3)
                  .timeout(2))),
  LEASES(
      scope(1, 0)
          .with(READ, 1)
          .with(TICK, 1)
          .only(VALUE, 3)
          .only(READ, 1)
          .with(Feature.LEASES)
          .after(
              Opening.of("S1 has a lease, and was then cut off for a tick")
                  .tick(3)
                  .tick(3)
                  .isolate(1)
                  .tick(3)));

  /** What {@code quorate explore} explores without options. */
  public static final SearchScope USUAL = scope(1, 1);

  @SuppressWarnings("ImmutableEnumChecker") // Nobody changes a scope's maps.
  private final SearchScope scope;

  NamedScope(SearchScope scope) {
    this.scope = scope;
  }

  private static SearchScope scope(int values, int timeouts) {
    return new SearchScope(3, values, 0, 0, 0, timeouts, 0);
  }

  /** S3 supports the next candidate, so one further timeout can elect a leader. */
  private static Opening suspicion() {
    return Opening.of("S3 has timed out, unheard by the others").isolate(3).timeout(3);
  }

  public SearchScope scope() {
    return scope;
  }

  /** Its name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
