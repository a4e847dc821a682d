package io.quorate.ovs.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.node.log.LogDamage;
import io.quorate.node.log.LogOptions;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchFlow;
import io.quorate.ovs.Live;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.switchprocess.Claims;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.switchprocess.SwitchFiles;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Faults done for real, by the same files as in the simulator. */
@Live(
    openVSwitch = true,
    programs = {"mount", "umount"})
final class LiveFaultsTest {

  private static final long MS = 1_000_000;
  private static final String DURABLE = "wan-three-kv.yaml";
  private static final Path FAULTS = Path.of(System.getProperty("quorate.root", ".."), "faults");

  @Tag("long")
  @Test
  void everyKindOfFaultIsDoneInOneRunAndNothingThatWasAnsweredIsLost() throws IOException {
    try (TestFabric standing = TestFabric.killable(DURABLE, LinkMode.EMULATED, "S1", "S2", "S3")) {
      FaultSchedule faults =
          FaultFile.read(FAULTS.resolve("everything-live.yaml"), standing.live.fabric());

      LiveResult result = standing.run(Asked.MOST, faults, Asked.forSeconds(24));

      LiveRunTest.assertFine(result);
      assertThat(result.figures())
          .containsEntry("faults", Integer.toString(faults.faults().size()));
      awaitSaid(standing, "S3", "node 3 cannot start: the log");
      Path run = standing.lastRun();
      assertThat(ReplayedRun.of(run.resolve("fabric.yaml"), run.resolve("inputs")))
          .isEqualTo(result.replayed());
      fillAndFreeTheSecondDisk(standing);
    }
  }

  /**
   * On a busy machine the scheduled fault can begin and end while S2 still starts again after its
   * torn log. This one lasts until S2 has met it.
   */
  private static void fillAndFreeTheSecondDisk(TestFabric standing) {
    SwitchFaultInjector injector =
        new SwitchFaultInjector(standing.live, standing.processes, TestFabric.SEED);
    int before = said(standing, "S2").length();
    injector.apply(new Fault.DiskFull("S2"), true);
    Patience.until(
        "S2 does not find its disk full",
        () -> {
          // Every new leader makes it store a promise.
          List.of("S1", "S3").forEach(to -> injector.apply(new Fault.HandOver(to), true));
          return said(standing, "S2").indexOf("the disk of node 2 is full", before) >= 0;
        });
    injector.apply(new Fault.DiskFull("S2"), false);
    Patience.until(
        "S2 does not start again",
        () -> said(standing, "S2").indexOf("the disk has room again: node 2", before) >= 0);
  }

  /** Waits until a switch's process has written this into its log. */
  private static void awaitSaid(TestFabric standing, String switchName, String words) {
    Patience.until(
        switchName + " does not say: " + words, () -> said(standing, switchName).contains(words));
  }

  private static String said(TestFabric standing, String switchName) {
    Path logs = RunFile.LOGS.in(standing.live.runDirectory());
    try {
      return Files.readString(logs.resolve(FabricProcesses.processName(switchName) + ".log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  // ---------------------------------------------------------------- data plane

  @Tag("long")
  @Test
  void flowsAreEqualToBeforeWhenTheDataPlaneWasKilledUnderLoad() throws IOException {
    LiveResult result = afterTheDataPlaneWasKilled("wan-three-kv.yaml");

    assertThat(result.problems()).isEmpty();
  }

  @Tag("long")
  @Test
  void allHostsCatchUpWhenTheDataPlaneWasKilledUnderLoad() throws IOException {
    LiveResult result = afterTheDataPlaneWasKilled("wan-three.yaml");

    assertThat(LiveRunTest.hosts(result).differences()).isEmpty();
    assertThat(LiveRunTest.hosts(result).hosts()).hasSize(9);
    assertThat(LiveRunTest.hosts(result).givenUp()).isEmpty();
    assertThat(result.problems()).isEmpty();
  }

  /** What came of a run in which it was killed twice; flows are as before. */
  private static LiveResult afterTheDataPlaneWasKilled(String fabric) throws IOException {
    try (TestFabric standing = new TestFabric(fabric, LinkMode.EMULATED)) {
      Map<String, Set<SwitchFlow>> before = flowsLedBy(standing, "S1");
      long pid = daemon(standing.live);

      LiveResult result =
          standing.run(
              Asked.MOST,
              FaultSchedule.inOrder(
                  List.of(
                      new TimedFault(1_000 * MS, 100 * MS, new Fault.DataPlaneDown()),
                      new TimedFault(2_500 * MS, 100 * MS, new Fault.DataPlaneDown()))),
              Asked.forSeconds(3));

      assertThat(result.replayed().isFine()).isTrue();
      assertThat(daemon(standing.live)).isNotEqualTo(pid);
      Patience.until(
          "flows are other than before",
          () -> {
            handOver(standing, "S1");
            return flows(standing.live).equals(before);
          });
      assertThat(before).allSatisfy((name, flows) -> assertThat(flows).hasSizeGreaterThan(10));
      return result;
    }
  }

  private static long daemon(LiveFabric live) {
    return live.processes().stream()
        .filter(each -> each.name().equals("ovs-vswitchd"))
        .findFirst()
        .orElseThrow()
        .pid();
  }

  /** The flows while this switch leads, which on a busy machine it may cease to do at any time. */
  private static Map<String, Set<SwitchFlow>> flowsLedBy(TestFabric standing, String leader) {
    handOver(standing, leader);
    for (String member : standing.live.fabric().group().members()) {
      Patience.until(
          "the flows of " + member + " do not follow the leader",
          () -> standing.processes.status(member).flowsPointed());
    }
    Map<String, Set<SwitchFlow>> flows = settledFlows(standing.live);
    return leads(standing, leader) ? flows : flowsLedBy(standing, leader);
  }

  /** Flows are kept by threads of their own, and are right some time after a leader leads. */
  private static Map<String, Set<SwitchFlow>> settledFlows(LiveFabric live) {
    Map<String, Set<SwitchFlow>> last = Map.of();
    for (Map<String, Set<SwitchFlow>> now = flows(live); !now.equals(last); now = flows(live)) {
      last = now;
      sleep(1_200);
    }
    return last;
  }

  /** By switch, what its flows are, without what they have counted. */
  private static Map<String, Set<SwitchFlow>> flows(LiveFabric live) {
    Map<String, Set<SwitchFlow>> all = new TreeMap<>();
    for (Switch each : live.fabric().switches()) {
      try (OpenFlowSwitch asked =
          OpenFlowSwitch.connect(
              UnixDomainSocketAddress.of(live.openFlowSocket(each.name())),
              List.of(OpenFlowVersion.V13),
              Patience.LIMIT)) {
        all.put(
            each.name(),
            new HashSet<>(
                asked.readFlows().stream().filter(flow -> !Claims.isClaim(flow)).toList()));
      }
    }
    return all;
  }

  private static void handOver(TestFabric standing, String to) {
    Patience.until(
        to + " does not take over",
        () -> {
          for (Switch each : standing.live.fabric().switches()) {
            standing.processes.tell(each.name(), new SwitchRequest.HandOver(to));
          }
          sleep(200);
          return leads(standing, to);
        });
  }

  private static boolean leads(TestFabric standing, String switchName) {
    return instance(standing, switchName).leads();
  }

  private static InstanceStatus instance(TestFabric standing, String switchName) {
    return standing.processes.status(switchName).instance(0);
  }

  // ---------------------------------------------------------------- controller

  @Tag("long")
  @Test
  void whoCannotReachItsSwitchGoesOnAndItsFlowsFollowWhenItCan() throws IOException {
    try (TestFabric standing = new TestFabric(DURABLE, LinkMode.DIRECT)) {
      handOver(standing, "S1");
      LiveResult result =
          standing.run(
              Asked.MOST,
              FaultSchedule.inOrder(
                  List.of(
                      new TimedFault(500 * MS, 2_000 * MS, new Fault.ControllerCut("S2")),
                      new TimedFault(1_000 * MS, 0, new Fault.FlowWipe("S2")),
                      new TimedFault(1_500 * MS, 0, new Fault.HandOver("S3")))),
              Asked.forSeconds(3));

      LiveRunTest.assertFine(result);
      // A busy member may sleep through a scheduled cut; this one lasts until it has noticed.
      SwitchFaultInjector injector =
          new SwitchFaultInjector(standing.live, standing.processes, TestFabric.SEED);
      injector.apply(new Fault.ControllerCut("S2"), true);
      awaitSaid(standing, "S2", "flows: the switch is not connected");
      injector.apply(new Fault.ControllerCut("S2"), false);
      awaitSaid(standing, "S2", "flows are up to date again");
    }
  }

  // ---------------------------------------------------------------- logs

  @Tag("long")
  @Test
  void aMemberWhoseLogWasTruncatedSaysSoAndIsSilentUntilItIsPutBack() throws IOException {
    try (TestFabric standing = TestFabric.killable(DURABLE, LinkMode.DIRECT, "S2")) {
      SwitchFiles files = new SwitchFiles(standing.live.runDirectory(), "S2");
      Path kept = files.keptLog(0);
      LogDamage damage = new LogDamage(files.log(0), new Random(3));

      standing.processes.kill("S2");
      damage.lose(kept);
      standing.processes.startSwitch("S2");

      Patience.until("S2 does not say so", () -> !refused(standing, "S2").isEmpty());
      assertThat(refused(standing, "S2")).contains("was durable up to byte");
      assertThat(instance(standing, "S2").trusts()).isZero();

      standing.processes.kill("S2");
      truncate(files.log(0));
      standing.processes.startSwitch("S2");
      Patience.until("S2 does not say so", () -> refused(standing, "S2").contains("instead of"));

      standing.processes.kill("S2");
      damage.putBack(kept);
      standing.processes.startSwitch("S2");
      Patience.until("S2 does not start", () -> isWell(standing, "S2"));
      LiveRunTest.assertFine(standing.run(Asked.MOST, FaultSchedule.NONE, Asked.SOME));
    }
  }

  private static boolean isWell(TestFabric standing, String switchName) {
    try {
      return refused(standing, switchName).isEmpty() && instance(standing, switchName).trusts() > 0;
    } catch (TopologyException notYet) {
      return false;
    }
  }

  private static String refused(TestFabric standing, String switchName) {
    try {
      return instance(standing, switchName).refused();
    } catch (TopologyException notYet) {
      return "";
    }
  }

  private static void truncate(Path log) throws IOException {
    try (var files = Files.list(log);
        FileChannel segment =
            FileChannel.open(
                files.filter(each -> each.toString().endsWith(".seg")).findFirst().orElseThrow(),
                StandardOpenOption.WRITE)) {
      segment.truncate(10_000);
    }
  }

  // ---------------------------------------------------------------- disks

  /** A real file system, of a few MiB, that somebody else fills. */
  @Tag("long")
  @Test
  void aMemberWithoutRoomOnItsDiskIsSilentAndStartsByItselfWhenThereIs(@TempDir Path disk)
      throws IOException {
    LaunchOptions small =
        new LaunchOptions(
            PortKind.FFM, TestFabric.SEED, true, null, new LogOptions(1 << 16, 1 << 28));
    run("mount", "-t", "tmpfs", "-o", "size=3m,mode=0777", "tmpfs", disk.toString());
    try (TestFabric standing =
        new TestFabric(
            DURABLE,
            LinkMode.DIRECT,
            small,
            live ->
                Privileges.withTheirFiles(
                    live, () -> link(new SwitchFiles(live.runDirectory(), "S3").log(0), disk)))) {
      AtomicBoolean fills = new AtomicBoolean(true);
      CompletableFuture<Boolean> wasFull =
          CompletableFuture.supplyAsync(() -> fillUntilSilent(standing, disk, fills));
      LiveResult result =
          standing.run(
              Asked.MOST, FaultSchedule.NONE, "kv:clients=20,requests=200,reads=0,think=0ms");
      fills.set(false);

      assertThat(wasFull.join()).as("S3 found no room").isTrue();
      LiveRunTest.assertFine(result);
      awaitSaid(standing, "S3", "the disk of node 3 is full");
      awaitSaid(standing, "S3", "the disk has room again: node 3 restarts");
      assertThat(instance(standing, "S3").diskFull()).isFalse();
    } finally {
      run("umount", disk.toString());
    }
  }

  /** There is room for one file of the log, and not for two. */
  private static void link(Path log, Path disk) {
    try {
      Files.createDirectories(log.getParent());
      Path own = Files.createDirectory(disk.resolve("log"));
      Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwxrwxrwx"));
      Files.createSymbolicLink(log, own);
      Files.write(disk.resolve("ballast"), new byte[(3 << 20) - (1 << 17)]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void run(String... command) {
    try {
      Process process = Programs.builder(List.of(command)).inheritIO().start();
      assertThat(process.waitFor(Patience.LIMIT)).isTrue();
      assertThat(process.exitValue()).as("%s", List.of(command)).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Takes all room, also what becomes free, until the member says so; then gives it back. */
  private static boolean fillUntilSilent(TestFabric standing, Path disk, AtomicBoolean goesOn) {
    Path ballast = disk.resolve("ballast");
    boolean full = false;
    for (int round = 0; goesOn.get() && !full; round++) {
      try (OutputStream more =
          Files.newOutputStream(ballast, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
        byte[] page = new byte[4096];
        for (int i = 0; i < 1_000; i++) {
          more.write(page);
        }
      } catch (IOException noRoom) {
        sleep(1);
      }
      full = round % 50 == 0 && instance(standing, "S3").diskFull();
    }
    sleep(500);
    try {
      Files.delete(ballast);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return full;
  }

  // ---------------------------------------------------------------- privileges

  @Test
  void switchesProcessesKeepNoPrivilegeAndNeedNone() throws IOException {
    try (TestFabric standing = new TestFabric(DURABLE, LinkMode.DIRECT)) {
      for (Switch each : standing.live.fabric().switches()) {
        assertHoldsNothing(standing.processes.process(each.name()).pid());
      }
      LiveResult result =
          standing.run(
              Asked.MOST,
              FaultSchedule.inOrder(
                  List.of(
                      new TimedFault(500 * MS, 200 * MS, new Fault.DataPlaneDown()),
                      new TimedFault(1_500 * MS, 500 * MS, new Fault.DiskFull("S2")))),
              Asked.forSeconds(2));

      LiveRunTest.assertFine(result);
      assertThat(instance(standing, "S2").refused()).isEmpty();
    }
  }

  private static void assertHoldsNothing(long pid) throws IOException {
    int checked = 0;
    try (var threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
      for (Path thread : threads.toList()) {
        List<String> status;
        try {
          status = Files.readAllLines(thread.resolve("status"));
        } catch (IOException e) {
          continue; // It has ended meanwhile.
        }
        checked++;
        assertThat(status)
            .as("%s", thread)
            .noneMatch(line -> line.matches("Uid:.*\\b0\\b.*"))
            .contains("CapPrm:\t0000000000000000", "CapEff:\t0000000000000000", "NoNewPrivs:\t1");
      }
    }
    assertThat(checked).isPositive();
  }

  private static void sleep(long ms) {
    try {
      TimeUnit.MILLISECONDS.sleep(ms);
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }
}
