package io.quorate.ovs.switchprocess;

import io.quorate.fabric.NodeNames;
import io.quorate.ovs.limits.MemoryShares;
import io.quorate.ovs.mininet.Deployments;
import io.quorate.ovs.port.PortLoop;
import io.quorate.ovs.process.HeapKeeper;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.record.RecordingFolder;
import io.quorate.ovs.server.Placement;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.DataMounts;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Hosts one or more {@link SwitchProcess}es, each with its own log. */
public final class SwitchMain {

  private static final long SHUTDOWN_TIMEOUT_S = 3;

  private final Deployment site;
  private final LaunchOptions options;
  private final List<SwitchProcess> running = new ArrayList<>();
  private final CountDownLatch closed;
  private boolean ending;

  private SwitchMain(Deployment site, LaunchOptions options, int switches) {
    this.site = site;
    this.options = options;
    this.closed = new CountDownLatch(switches);
  }

  public static void run(Path directory, LaunchOptions options, List<String> names)
      throws InterruptedException {
    Deployment site = Deployments.open(directory);
    SwitchMain main = new SwitchMain(site, options, names.size());
    List<PrintStream> logs = names.stream().map(each -> log(directory, each)).toList();
    List<SwitchAccess> accesses =
        names.stream().map(each -> SwitchAccess.open(site, each, options)).toList();
    Privileges.on(site, names, line -> logs.forEach(log -> tell(log, line)));
    Runtime.getRuntime().addShutdownHook(Thread.ofPlatform().unstarted(main::end));
    // Requests and replies are kept for a while, so each of them leaves old garbage.
    HeapKeeper.startForOldGeneration(
        MemoryShares.uncollectedBytes(names.size(), Runtime.getRuntime().maxMemory()));
    if (options.record()) {
      new RecordingFolder(RunFile.INPUTS.in(directory))
          .deleteBelow(options.limits().deleteBelowBytes());
    }
    List<PortLoop> loops =
        PortLoop.startFor(
            names.size(), "switches", () -> main.placeLoop(names.size(), logs.getFirst()));
    for (int i = 0; i < names.size(); i++) {
      PortLoop loop = loops.get(i % loops.size());
      String name = names.get(i);
      PrintStream log = logs.get(i);
      SwitchAccess access = accesses.get(i);
      Thread.ofPlatform()
          .name("switch " + name)
          .uncaughtExceptionHandler((_, failure) -> failure.printStackTrace(log))
          .start(() -> main.serve(name, access, loop, log));
    }
    main.closed.await();
    loops.forEach(PortLoop::close);
  }

  /** The loops of several processes are not placed, because they would crowd each other. */
  private void placeLoop(int switches, PrintStream log) {
    boolean hasServers = options.hasBuiltInServers() && !ServicePort.here(site).isEmpty();
    if (hasServers && switches == site.switches().size()) {
      Placement.LOOPS.join(switches, line -> tell(log, line));
    }
  }

  /** Must be opened before privileges are dropped. */
  private static PrintStream log(Path directory, String name) {
    Path file =
        RunFile.LOGS
            .in(directory)
            .resolve(Deployment.SWITCH_PROCESS_PREFIX + NodeNames.word(name) + ".log");
    try {
      return new PrintStream(
          Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
          true,
          StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new TopologyException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }

  private static void tell(PrintStream log, String line) {
    log.println(LogLine.of(line));
  }

  private void serve(String name, SwitchAccess access, PortLoop loop, PrintStream log) {
    try (SwitchProcess process =
        new SwitchProcess(site, name, options, access, line -> tell(log, line))) {
      begun(process);
      process.run(loop);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      closed.countDown();
      if (DataMounts.folderOf(site.runDirectory()).isPresent()) {
        stopAll(); // The watchdog sees only the end of a whole process.
      }
    }
  }

  private synchronized void begun(SwitchProcess process) {
    running.add(process);
    if (ending) {
      process.stop();
    }
  }

  private synchronized void stopAll() {
    if (!ending) {
      ending = true;
      running.forEach(SwitchProcess::stop);
    }
  }

  /** Gives leaders time to hand over before the process exits. */
  private void end() {
    stopAll();
    try {
      if (!closed.await(SHUTDOWN_TIMEOUT_S, TimeUnit.SECONDS)) {
        System.err.println(LogLine.of("the switch processes did not stop in time"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
