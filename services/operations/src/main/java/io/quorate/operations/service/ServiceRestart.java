package io.quorate.operations.service;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.hosts.supervision.RestartStatus.Stage;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.plan.FolderVote;
import io.quorate.operations.server.FormerLog;
import io.quorate.operations.server.PreparedRestart;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.SlowWait;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Restarts all copies of a replicated server from one host's data files, for example for an
 * upgrade, and waits for the result.
 */
public record ServiceRestart(RunningService service) {
  private static final long POLL_MS = 50;

  /** How long a restart waits for a leader to be elected, or for a host to catch up. */
  static final Duration PATIENCE = Duration.ofSeconds(30);

  /** Throws unless the user has declared that the files hold the data. */
  public void requireDataInFiles() {
    if (!service.options().hosts().ownFiles().holdData()) {
      throw new OperationFailure(
          "a restart would lose data that the server has only in memory; if $SERVER_DIR has all data, start the fabric with --data-in-files (docs/run/operate.md)");
    }
  }

  /** Frees the room that the machines have set aside for a restart, or sets it aside again. */
  public void setRoomFree(boolean isFree) {
    service.tellAll(
        isFree ? ServerRequest.ForRestart.Step.FREE_ROOM : ServerRequest.ForRestart.Step.KEEP_ROOM);
  }

  /**
   * Compares the hosts' files, restarts all servers from those of one host, and waits until the new
   * servers take requests. If the restart is for the fabric's next start, waits only until the
   * files are stored.
   *
   * @param acceptsLoss true to go on even if no majority confirms the files
   */
  public void order(RestartOrder order, boolean acceptsLoss, Consumer<String> logger) {
    requireDataInFiles();
    RestartLock lock = new RestartLock(service.live().runDirectory());
    // A stop holds the lock itself.
    try (var _ = order == RestartOrder.AT_NEXT_START ? null : lock.putOff()) {
      restarting()
          .ifPresentOrElse(
              source -> order(source, order),
              () -> compareAndOrder(order, acceptsLoss, true, logger));
    }
  }

  /** A restart that no operator has ordered, and that therefore accepts no loss. */
  void shortenLog(boolean keepsFormerLog, Consumer<String> logger) {
    compareAndOrder(RestartOrder.NOW, false, keepsFormerLog, logger);
  }

  /** The copy of a stop stays until the restart of that stop has succeeded. */
  void keepFormerLog(String member, Consumer<String> logger) {
    Path runDirectory = service.live().runDirectory();
    DataFolder folder = DataFolder.of(runDirectory).orElse(null);
    if (folder == null || Files.exists(DataFolder.restartMark(runDirectory))) {
      return;
    }
    long base = service.restartAt(member).base();
    List<Long> switches =
        LiveFabric.open(runDirectory).processes().stream()
            .filter(each -> each.name().startsWith(Deployment.SWITCH_PROCESS_PREFIX))
            .map(RunningProcess::pid)
            .distinct()
            .toList();
    try {
      if (!new FormerLog(service.live(), folder).keep(base, switches)) {
        logger.accept("the disk has no room to keep the former log");
      }
    } catch (IOException e) {
      throw new OperationFailure(
          "cannot keep the former log: %s; check the disk".formatted(e.getMessage()), e);
    }
  }

  private void compareAndOrder(
      RestartOrder order, boolean acceptsLoss, boolean keepsFormerLog, Consumer<String> logger) {
    HostComparison comparison = new HostComparison(service, logger);
    boolean isStop = order == RestartOrder.AT_NEXT_START;
    comparison.awaitEnoughHosts(isStop ? PATIENCE.multipliedBy(2) : Duration.ofDays(1));
    FolderVote vote;
    try (LogPause _ = LogPause.at(memberInStep(), service)) {
      vote = comparison.ofServers();
    }
    if (vote.doubt().isPresent() && !acceptsLoss) {
      throw new OperationFailure(
          vote.doubt().orElseThrow()
              + "; bring all hosts in step, or let `quorate live resync HOST` rebuild a host's files from the log"
              + (isStop ? "" : ". To take the files as they are, add --accept-loss"));
    }
    String source = service.memberOf(vote.fit().getFirst());
    // A member saves the files of any of its hosts that is in step.
    vote.contradicted().keySet().stream()
        .filter(each -> service.memberOf(each).equals(source))
        .forEach(service::resync);
    awaitEndOfPause(source);
    if (keepsFormerLog) {
      keepFormerLog(source, logger);
    }
    order(source, vote.doubt().isPresent() && !isStop ? RestartOrder.UNCHECKED : order);
  }

  void awaitEndOfPause(String member) {
    var _ = Wait.atMost(PATIENCE, () -> service.restartAt(member).stage() == Stage.NONE);
  }

  void order(String source, RestartOrder order) {
    RestartStatus before = service.restartAt(source);
    boolean wasUnderWay = before.stage() != Stage.NONE;
    if (wasUnderWay && order != RestartOrder.AT_NEXT_START) {
      throw new OperationFailure("a restart is under way; see `quorate live status`");
    }
    if (!wasUnderWay) {
      service.switches().tell(source, new SwitchRequest.RestartServers(order));
    }
    RestartStatus after;
    try (var _ = SlowWait.of("the servers' files to be saved, copied and used")) {
      after = follow(source, order);
    }
    if (after.stage() == Stage.NONE && after.base() == before.base()) {
      throw new OperationFailure(
          (order == RestartOrder.FROM_CHOSEN_FILES
                  ? "the restart has failed, and all files and the log stay: "
                  : order != RestartOrder.AT_NEXT_START
                      ? "the restart has failed, and the former servers go on: "
                      : "")
              + (after.failure().isEmpty() ? "another member has cancelled it" : after.failure())
              + (after.failure().contains("does not start")
                  ? service.options().hosts().start().adviceOnRevision()
                  : ""));
    }
  }

  private RestartStatus follow(String source, RestartOrder order) {
    long startNs = service.options().hosts().start().timeout().plus(PATIENCE).toNanos();
    long ledNs = System.nanoTime();
    long storingNs = ledNs;
    for (RestartStatus now = service.restartAt(source); ; now = service.restartAt(source)) {
      if (now.stage() == Stage.NONE
          || (now.stage() == Stage.STARTING && order == RestartOrder.AT_NEXT_START)) {
        return now;
      }
      long nowNs = System.nanoTime();
      ledNs = service.switches().status(source).instance(0).trusts() > 0 ? nowNs : ledNs;
      storingNs = now.stage() == Stage.STORING ? nowNs : storingNs;
      if (nowNs - ledNs > PATIENCE.toNanos()) {
        throw new OperationFailure(
            "the group has lost its leader during the restart; see `quorate live status`");
      }
      if (nowNs - storingNs > startNs && cancel()) {
        throw new OperationFailure(
            "the restart is cancelled, because the new server "
                + service.options().hosts().start().overdue());
      }
      Wait.sleep(POLL_MS);
    }
  }

  /**
   * Cancels a restart of the servers from saved files, so that the service continues as before the
   * restart. Returns false if no restart was under way, or if the restart has already succeeded.
   */
  public boolean cancel() {
    String member = restarting().orElse(null);
    if (member == null) {
      return false;
    }
    UncheckedIo.run(() ->
        PreparedRestart.undo(
            service.live().runDirectory(), String.valueOf(service.options().server())));
    return cancelAt(member);
  }

  /** As {@link #cancel}, but later servers keep today's command and environment. */
  boolean cancelAt(String member) {
    long base = service.restartAt(member).base();
    service.switches().tell(member, new SwitchRequest.RestartServers(RestartOrder.CANCEL));
    Wait.until(
        "the group does not cancel the restart; a majority must be up",
        () -> service.restartAt(member).stage() == Stage.NONE);
    return service.restartAt(member).base() == base;
  }

  private Map<String, InstanceStatus> members() {
    return service.logs().members();
  }

  private Optional<String> restarting() {
    return service.logs().restarting();
  }

  Optional<String> memberWithHost(HostStatus.State state) {
    return members().entrySet().stream()
        .filter(each ->
            each.getValue().trusts() > 0
                && !each.getValue().lacksLog()
                && each.getValue().hosts().stream().anyMatch(host -> host.state() == state))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private String memberInStep() {
    return memberWithHost(HostStatus.State.IN_STEP)
        .orElseThrow(() ->
            new OperationFailure(
                "a restart needs a leader, and a host that is in step; see `quorate live status`"));
  }
}
