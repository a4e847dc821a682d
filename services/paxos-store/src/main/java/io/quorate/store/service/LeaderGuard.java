package io.quorate.store.service;

import io.netty.util.AsciiString;
import io.quorate.node.GroupStatus;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.EtcdError;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Honours the metadata {@code hasleader}: a member that has been without a leader for a while
 * refuses such a call and ends those that are open, so that a watch there does not just stay
 * silent.
 *
 * <p>An ordinary election must not count. The watches of a leader that dies arrive at the others
 * just then, and etcd's clients give up a watch that is refused.
 */
public final class LeaderGuard implements Consumer<RpcCall> {
  private static final AsciiString HAS_LEADER = AsciiString.cached("hasleader");
  private static final int ELECTION_TIMEOUTS = 3;

  private final long electionNs;
  private volatile OptionalLong leaderlessSinceNs = OptionalLong.empty();

  public LeaderGuard(Backend backend, Duration electionTimeout) {
    this.electionNs = electionTimeout.toNanos();
    backend.group().onChange(this::onStatus);
  }

  private void onStatus(GroupStatus status) {
    leaderlessSinceNs =
        status.leader() != 0
            ? OptionalLong.empty()
            : OptionalLong.of(leaderlessSinceNs.orElse(System.nanoTime()));
  }

  private boolean isCutOff() {
    OptionalLong since = leaderlessSinceNs;
    return since.isPresent()
        && System.nanoTime() - since.getAsLong() >= ELECTION_TIMEOUTS * electionNs;
  }

  @Override
  public void accept(RpcCall call) {
    if (!"true".equals(call.metadata(HAS_LEADER))) {
      return;
    }
    if (isCutOff()) {
      throw EtcdError.NO_LEADER.exception();
    }
    Future<?> timer =
        call.executor()
            .scheduleWithFixedDelay(
                () -> check(call), electionNs, electionNs, TimeUnit.NANOSECONDS);
    call.whenClosed(() -> timer.cancel(false));
  }

  private void check(RpcCall call) {
    if (isCutOff()) {
      call.fail(EtcdError.NO_LEADER.exception());
    }
  }
}
