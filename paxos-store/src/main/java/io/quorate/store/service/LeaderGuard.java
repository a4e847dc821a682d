package io.quorate.store.service;

import io.netty.util.AsciiString;
import io.netty.util.concurrent.Future;
import io.quorate.store.rpc.Call;
import io.quorate.store.status.EtcdError;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Honours the metadata {@code hasleader}: a member without a leader refuses such a call, and soon
 * ends those that are open, so that a watch on a member that is cut off does not just stay silent.
 */
public final class LeaderGuard implements Consumer<Call> {

  private static final AsciiString HAS_LEADER = AsciiString.cached("hasleader");

  /** An ordinary election is over sooner, and ends no call. */
  private static final int ELECTION_TIMEOUTS = 3;

  private final Backend backend;
  private final long electionMs;

  public LeaderGuard(Backend backend, Duration electionTimeout) {
    this.backend = backend;
    this.electionMs = electionTimeout.toMillis();
  }

  @Override
  public void accept(Call call) {
    if (!"true".equals(call.metadata(HAS_LEADER))) {
      return;
    }
    if (!backend.hasLeader()) {
      throw EtcdError.NO_LEADER.exception();
    }
    Future<?> timer =
        call.executor()
            .scheduleWithFixedDelay(new Check(call), electionMs, electionMs, TimeUnit.MILLISECONDS);
    call.whenClosed(() -> timer.cancel(false));
  }

  private final class Check implements Runnable {
    private final Call call;
    private int timesWithout;

    Check(Call call) {
      this.call = call;
    }

    @Override
    public void run() {
      timesWithout = backend.hasLeader() ? 0 : timesWithout + 1;
      if (timesWithout >= ELECTION_TIMEOUTS) {
        call.fail(EtcdError.NO_LEADER.exception());
      }
    }
  }
}
