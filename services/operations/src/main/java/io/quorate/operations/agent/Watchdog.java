package io.quorate.operations.agent;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.file.BadFile;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.data.WatchdogProcess;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.PowerFailure;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks after a fabric of one machine, as an {@link Agent} looks after its part. It serves the
 * metrics. For a fabric on disk it also syncs the registers, and starts again what has ended.
 */
public final class Watchdog {
  private static final long ROUND_MS = 1_000;

  private record Orders(
      UpOptions up, LaunchOptions launch, @Nullable String metricsHost, int metricsPort) {}

  private final Path directory;
  private final Orders orders;
  private volatile LiveFabric live;
  private boolean isHalfBuilt;
  private String lastFailure = "";

  private Watchdog(Path directory, Orders orders) {
    this.directory = directory;
    this.orders = orders;
    this.live = LiveFabric.open(directory);
  }

  /** Throws if the metrics cannot be served there. */
  public static void requireFree(@Nullable InetSocketAddress metrics) {
    if (metrics == null) {
      return;
    }
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(metrics);
    } catch (IOException e) {
      throw new TopologyException(
          "cannot listen on %s:%d: %s; give --metrics another address"
              .formatted(metrics.getHostString(), metrics.getPort(), e.getMessage()),
          e);
    }
  }

  /** Starts the process, which ends with the fabric. */
  public static void start(LiveFabric live, UpOptions up, @Nullable InetSocketAddress metrics) {
    Orders orders =
        new Orders(
            up.withCapture(null),
            LaunchOptions.of(live),
            metrics == null ? null : metrics.getHostString(),
            metrics == null ? 0 : metrics.getPort());
    List<String> command = JavaCommand.quick(Watchdog.class, "-Xmx96m");
    command.addFirst("setsid");
    command.addAll(List.of(live.runDirectory().toString(), JsonText.write(orders)));
    new WatchdogProcess(live.runDirectory()).start(command);
  }

  /**
   * Restarts the watchdog, the process that restarts dead switches and servers, whenever the
   * watchdog itself has died. Returns when the fabric has been stopped.
   */
  public static void keepRunning(
      DataFolder data, UpOptions up, @Nullable InetSocketAddress metrics, Consumer<String> logger) {
    for (; data.runDirectory().isPresent(); Wait.sleep(Repair.PAUSE_MS)) {
      if (unwatched(data).isPresent()) {
        // A command that stops the fabric holds this lock while it ends the watchdog process.
        // Taking the lock prevents restarting the watchdog in the middle of a stop.
        try (LiveFabric.RunLock _ = data.lock()) {
          unwatched(data).ifPresent(each -> start(LiveFabric.open(each), up, metrics));
        } catch (TopologyException e) {
          logger.accept("the watchdog is not restarted now: " + e.getMessage());
        }
      }
    }
  }

  private static Optional<Path> unwatched(DataFolder data) {
    return data.runDirectory().filter(each -> !new WatchdogProcess(each).isRunning());
  }

  public static void main(String[] args) throws IOException {
    new Watchdog(Path.of(args[0]), JsonRecords.of(Orders.class, JsonText.object(args[1]))).run();
  }

  private void run() throws IOException {
    String host = orders.metricsHost();
    InetSocketAddress metrics =
        host == null ? null : new InetSocketAddress(host, orders.metricsPort());
    try (AgentPages _ = AgentPages.serve(metrics, this::health, Watchdog::log)) {
      new WatchdogProcess(directory).announce();
      while (Files.exists(directory)) {
        DataFolder.of(directory).ifPresent(this::keep);
        Wait.sleep(ROUND_MS);
      }
    }
  }

  private MachineHealth health() {
    return new MachineHealth(live.fabric(), live.switches(), processes().answering(), 0, 0);
  }

  private FabricProcesses processes() {
    return FabricProcesses.sharing(live, orders.launch(), FaultSchedule.NONE);
  }

  private void keep(DataFolder data) {
    try {
      if (!isHalfBuilt) {
        live = LiveFabric.open(directory); // Other commands change the processes and the groups.
        PowerFailure.prepare(live);
        ProcessLogs.trim(directory);
      }
      if (isHalfBuilt || !live.ended().isEmpty()) {
        repairInTurn(data);
      }
      lastFailure = "";
    } catch (IOException
        | UncheckedIOException
        | TopologyException
        | BadFile
        | Repair.Postponed e) {
      String failure = "cannot keep the fabric: " + e.getMessage();
      if (!failure.equals(lastFailure)) {
        log(failure);
      }
      lastFailure = failure;
    }
  }

  /** A rebuild or a reload holds the lock while it restarts processes. */
  private void repairInTurn(DataFolder data) throws Repair.Postponed {
    try (LiveFabric.RunLock turn = LiveFabric.tryToTake(directory).orElse(null)) {
      if (turn != null) {
        repair(data);
      }
    } finally {
      Wait.sleep(Repair.PAUSE_MS - ROUND_MS);
    }
  }

  private void repair(DataFolder data) throws Repair.Postponed {
    if (isHalfBuilt) {
      Repair.requireRoom(data.path());
    } else {
      live = LiveFabric.open(directory);
      if (new Repair(live, processes(), this::processes).restartEnded(data.path(), Watchdog::log)) {
        return;
      }
      processes().endSwitches();
    }
    isHalfBuilt = true;
    LiveFabric.stop(directory);
    live = LiveFabric.up(live.fabric(), RunFile.DESCRIPTION.in(data.path()), orders.up());
    LiveFabrics.startFrom(data, live, orders.launch(), Watchdog::log);
    isHalfBuilt = false;
  }

  private static void log(String line) {
    System.err.println(LogLine.of(line));
  }
}
