package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.Command;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.agent.LastingFabric;
import io.quorate.operations.data.WatchdogProcess;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** A temporary live fabric. It is removed on close or at exit. */
final class Testbed implements AutoCloseable {

  /** The options of {@code live up} that give the highest speed. */
  static final List<String> TUNED = List.of("--links", "direct", "--no-record");

  final LiveFabric live;

  /** Laid out as by {@code quorate live up}: with few processors, switches share a JVM. */
  final FabricProcesses processes;

  private final Path root;
  private final Thread hook = Thread.ofPlatform().unstarted(this::tearDown);
  private boolean gone;

  private Testbed(LiveFabric live, Path root, boolean recorded) {
    this.live = live;
    this.root = root;
    this.processes =
        FabricProcesses.sharing(
            live, new LaunchOptions(PortKind.FFM, 1, recorded), FaultSchedule.NONE);
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /** Builds a fabric without flows or processes. The disk of {@code folder} is the one measured. */
  static Testbed make(Path file, Path folder, boolean recorded, UpOptions options) {
    return inNewRoot(
        folder,
        recorded,
        root ->
            LiveFabric.up(
                FabricFile.read(file), file, options.withRoot(root).withLinks(LinkMode.DIRECT)));
  }

  /** Has a checkout's {@code quorate live up} build a fabric and start its processes. */
  static Testbed launch(Path checkout, Path file, Path folder, List<String> options) {
    List<String> command = new ArrayList<>(List.of(checkout.resolve("quorate").toString()));
    command.addAll(List.of("live", "up", file.toString()));
    command.addAll(options);
    return inNewRoot(
        folder,
        false,
        root -> {
          Path directory = root.resolve(FabricFile.read(file).name());
          try {
            run(command, root);
          } catch (IllegalStateException e) {
            var _ = LastingFabric.remove(directory);
            throw e;
          }
          return LiveFabric.open(directory);
        });
  }

  private static void run(List<String> command, Path root) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put(UpOptions.ROOT_VARIABLE, root.toString());
    Process process = UncheckedIo.get(builder::start);
    String said = Command.output(process);
    if (process.exitValue() != 0) {
      throw new IllegalStateException(String.join(" ", command) + ": " + said);
    }
  }

  private static Testbed inNewRoot(Path folder, boolean recorded, Function<Path, LiveFabric> up) {
    try {
      Path root = Files.createTempDirectory(folder, "ql");
      try {
        return new Testbed(up.apply(root), root, recorded);
      } catch (TopologyException | IllegalStateException e) {
        FileTrees.delete(root);
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  FastPathStatus fastPath() {
    return FastPathStatus.of(processes.answering().values());
  }

  /** Stops all processes, so that they take no processor time from another testbed. */
  void pause() {
    signalAll("STOP");
  }

  void resume() {
    signalAll("CONT");
  }

  private void signalAll(String signal) {
    Command.signal(signal, live.processes().stream().map(each -> each.pid()));
  }

  /** Moves leadership to the initial leader, so that requests take the same path in every run. */
  void awaitLed() {
    Wait.until("nobody leads", processes::isLed);
    String first = live.fabric().group().leader();
    Wait.until(
        first + " does not lead",
        () -> {
          Map<String, InstanceStatus> statuses = statuses();
          statuses.forEach((member, status) -> {
            if (status.leads() && !member.equals(first)) {
              processes.tell(member, new SwitchRequest.HandOver(first));
            }
          });
          InstanceStatus wanted = statuses.get(first);
          return wanted != null && wanted.leads();
        });
  }

  /** The member that leads; waits until one does. */
  String leader() {
    String[] found = {""};
    Wait.until(
        "nobody leads",
        () -> {
          statuses().forEach((member, status) -> found[0] = status.leads() ? member : found[0]);
          return !found[0].isEmpty();
        });
    return found[0];
  }

  boolean areHostsInStep() {
    return statuses().values().stream()
        .flatMap(member -> member.hosts().stream())
        .allMatch(host -> host.state() == HostStatus.State.IN_STEP);
  }

  /** The status of each member whose process answers. */
  Map<String, InstanceStatus> statuses() {
    Map<String, InstanceStatus> statuses = new LinkedHashMap<>();
    for (String member : live.fabric().group().members()) {
      try {
        statuses.put(member, processes.status(member).instance(0));
      } catch (TopologyException silent) {
        // Not now.
      }
    }
    return statuses;
  }

  @Override
  public void close() {
    Runtime.getRuntime().removeShutdownHook(hook);
    tearDown();
  }

  private synchronized void tearDown() {
    if (gone) {
      return;
    }
    gone = true;
    new WatchdogProcess(live.runDirectory()).end();
    live.processes().forEach(each -> each.end(false)); // A paused process ignores SIGTERM.
    live.down();
    try {
      FileTrees.delete(root);
    } catch (IOException e) {
      System.err.println(e.getMessage());
    }
  }
}
