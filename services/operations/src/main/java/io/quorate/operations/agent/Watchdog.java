package io.quorate.operations.agent;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.data.WatchdogProcess;
import io.quorate.operations.service.AutomaticRestart;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.operations.service.RunningService;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.switchprocess.LaunchOptions;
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
 * metrics. For a fabric on disk it also runs a {@link Keeper}.
 */
public final class Watchdog {
  private record Orders(
      UpOptions up, LaunchOptions launch, @Nullable String metricsHost, int metricsPort) {}

  private final Path directory;
  private final Orders orders;
  private volatile LiveFabric live;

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
      throw new OperationFailure(
          "cannot listen on %s:%s: %s; give --metrics another address"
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
    for (; data.runDirectory().isPresent(); Wait.sleep(Keeper.PAUSE_MS)) {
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
    try (AgentPages _ = AgentPages.serve(metrics, this::health)) {
      new WatchdogProcess(directory).announce();
      Keeper keeper =
          DataFolder.of(directory)
              .map(data -> new Keeper(new Whole(data), Watchdog::log))
              .orElse(null);
      AutomaticRestart.start(
          orders.launch().hosts(),
          () -> Optional.of(new RunningService(live, processes(), orders.launch())),
          Watchdog::log);
      for (; Files.exists(directory); Wait.sleep(Keeper.ROUND_MS)) {
        if (keeper != null) {
          keep(keeper);
        }
      }
    }
  }

  private MachineHealth health() {
    return new MachineHealth(live.fabric(), live.switches(), processes().answering(), 0, 0);
  }

  private FabricProcesses processes() {
    return FabricProcesses.sharing(live, orders.launch(), FaultSchedule.NONE);
  }

  private static void keep(Keeper keeper) {
    try {
      keeper.round();
    } catch (IOException | UncheckedIOException | TopologyException | BadFile e) {
      keeper.report(e);
    }
  }

  private final class Whole implements Keeper.Kept {
    private final DataFolder data;
    private boolean isHalfBuilt;

    Whole(DataFolder data) {
      this.data = data;
    }

    @Override
    public @Nullable LiveFabric live() {
      if (isHalfBuilt) {
        return null;
      }
      live = LiveFabric.open(directory); // Other commands change the processes and the groups.
      return live;
    }

    @Override
    public FabricProcesses processes() {
      return Watchdog.this.processes();
    }

    @Override
    public SwitchProcesses allMachines() {
      return processes();
    }

    @Override
    public Path disk() {
      return data.path();
    }

    @Override
    public LiveFabric.@Nullable RunLock takeTurn() {
      return LiveFabric.tryToTake(directory).orElse(null);
    }

    @Override
    public void rebuild() {
      if (!isHalfBuilt) {
        processes().endSwitches();
      }
      isHalfBuilt = true;
      LiveFabric.stop(directory);
      live = LiveFabric.up(live.fabric(), RunFile.DESCRIPTION.in(data.path()), orders.up());
      LiveFabrics.startFrom(data, live, orders.launch(), Watchdog::log);
      isHalfBuilt = false;
    }
  }

  private static void log(String line) {
    System.err.println(LogLine.of(line));
  }
}
