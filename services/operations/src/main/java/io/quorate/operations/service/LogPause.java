package io.quorate.operations.service;

import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.RestartStatus.Stage;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Wait;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * While this is open, the log takes no request or tick, so all servers come to rest at one step. If
 * the process is killed, the members end the pause within seconds.
 */
final class LogPause implements AutoCloseable {
  private static final long RENEWAL_SECONDS = 2;

  private final RunningService service;
  private final String member;
  private final ScheduledExecutorService renewals =
      Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());

  private LogPause(RunningService service, String member) {
    this.service = service;
    this.member = member;
  }

  /** Returns when this member's log has paused, and throws if the group does not pause. */
  static LogPause at(String member, RunningService service) {
    if (service.restartAt(member).stage() != Stage.NONE) {
      throw new OperationFailure("a restart or a backup is under way; see `quorate live status`");
    }
    LogPause pause = new LogPause(service, member);
    pause.tell(RestartOrder.PAUSE);
    var _ =
        pause.renewals.scheduleWithFixedDelay(
            () -> pause.tell(RestartOrder.PAUSE),
            RENEWAL_SECONDS,
            RENEWAL_SECONDS,
            TimeUnit.SECONDS);
    if (!Wait.atMost(
        ServiceRestart.PATIENCE, () -> service.restartAt(member).stage() == Stage.PAUSED)) {
      pause.close();
      throw new OperationFailure(
          "the group does not pause for a comparison of the hosts' files; see `quorate live status`");
    }
    return pause;
  }

  private void tell(RestartOrder order) {
    service.switches().tell(member, new SwitchRequest.RestartServers(order));
  }

  /** Returns when the log takes requests again. May be called twice. */
  @Override
  public void close() {
    if (!renewals.isShutdown()) {
      renewals.close();
      tell(RestartOrder.RESUME);
      Wait.until(
          "the group does not end its pause; a majority must be up",
          () -> service.restartAt(member).stage() != Stage.PAUSED);
    }
  }
}
