package io.quorate.operations.agent;

import io.quorate.hosts.driver.RestartOrder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.machine.SilentMachine;
import io.quorate.operations.server.ChangedFiles;
import io.quorate.operations.service.ReplayWait;
import io.quorate.operations.service.RunningService;
import io.quorate.operations.service.ServiceRestart;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files that had changed when this machine started. One machine alone goes on with the former
 * versions, as the others do. Once all have been started anew, the service must not: its servers
 * restart from their files, or, if they have none, do not start.
 */
final class PendingChanges {
  private static final Duration ROUND = Duration.ofSeconds(2);

  /** How long a silent machine is awaited. */
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final AgentOptions options;
  private final ChangedFiles files;
  private final BooleanSupplier isStopping;
  private final Consumer<String> logger;

  /** Null if nothing is left to apply. */
  private volatile @Nullable Long checksum;

  PendingChanges(
      AgentOptions options,
      ChangedFiles files,
      BooleanSupplier isStopping,
      Consumer<String> logger) {
    this.options = options;
    this.files = files;
    this.isStopping = isStopping;
    this.logger = logger;
    if (!files.isEmpty() && options.launch().hosts().ownFiles().holdData()) {
      checksum = files.checksum();
    }
  }

  MachineRequest.Changes.Answer answer() {
    return new MachineRequest.Changes.Answer(checksum);
  }

  /** Call once the agent answers, and before the part is built. Throws if it must not be built. */
  void admit(BooleanSupplier isBuilt) {
    if (files.isEmpty()) {
      return;
    }
    JoinedFabric joined = new JoinedFabric(options.files().runDirectory());
    if (checksum != null) {
      logger.accept(
          "changed: %s; the servers restart once all machines have been started with the same change"
              .formatted(files.names()));
      Thread.ofPlatform().daemon().name("restart").start(() -> apply(joined, isBuilt));
    } else if (Wait.atMost(PATIENCE, () -> isStopping.getAsBoolean() || runsElsewhere(joined))) {
      logger.accept(
          "changed: %s; the servers keep the former versions, as on the machines that still run"
              .formatted(files.names()));
    } else {
      throw files.refusal();
    }
  }

  private static boolean runsElsewhere(JoinedFabric joined) {
    for (String machine : joined.machines().names()) {
      try {
        var ping =
            joined.request(machine, new MachineRequest.Ping(0), MachineRequest.Ping.Answer.class);
        if (ping.answer().datapath() != null) {
          return true;
        }
      } catch (TopologyException silent) {
        // Another machine may answer.
      }
    }
    return false;
  }

  private void apply(JoinedFabric joined, BooleanSupplier isBuilt) {
    long begunNs = System.nanoTime();
    Duration pause = ROUND;
    while (!Wait.atMost(pause, isStopping) && !ChangedFiles.in(joined.runDirectory()).isEmpty()) {
      if (isBuilt.getAsBoolean()
          && isOwnTurn(joined, System.nanoTime() - begunNs > PATIENCE.toNanos())) {
        try {
          restart();
          break;
        } catch (TopologyException e) {
          // Each attempt may break connections.
          pause = pause.multipliedBy(2).plus(PATIENCE);
          logger.accept(
              "warning: the changes are not applied, and the next attempt is in %s s: %s"
                  .formatted(pause.toSeconds(), e.getMessage()));
        }
      }
    }
    checksum = null;
  }

  /**
   * True on the first machine that answers, if all that answer have changes, and a majority has the
   * same ones. Servers with different versions might not agree on any reply.
   */
  private static boolean isOwnTurn(JoinedFabric joined, boolean ignoresSilence) {
    List<String> machines = joined.machines().names();
    Map<String, Long> checksums = new LinkedHashMap<>();
    for (String machine : machines) {
      try {
        Long theirs =
            joined
                .request(machine, new MachineRequest.Changes(), MachineRequest.Changes.Answer.class)
                .answer()
                .checksum();
        if (theirs == null) {
          return false;
        }
        checksums.put(machine, theirs);
      } catch (SilentMachine silent) {
        if (!ignoresSilence) {
          return false;
        }
      } catch (TopologyException earlierRelease) {
        return false;
      }
    }
    return checksums.values().stream()
            .anyMatch(each -> 2 * Collections.frequency(checksums.values(), each) > machines.size())
        && checksums.keySet().iterator().next().equals(joined.self());
  }

  private void restart() {
    RunningService service = RunningService.of(options.fabric().name(), "a restart");
    var _ =
        ReplayWait.await(
            service.switches(),
            service.options().hosts(),
            () -> !isStopping.getAsBoolean(),
            logger);
    logger.accept("restarting the servers, to apply the changes of " + files.names());
    ServiceRestart restart = new ServiceRestart(service);
    try {
      restart.setRoomFree(true);
      restart.order(RestartOrder.NOW, false, logger);
    } finally {
      restart.setRoomFree(false);
    }
    logger.accept("the changes are applied");
  }
}
