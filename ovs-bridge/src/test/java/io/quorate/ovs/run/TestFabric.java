package io.quorate.ovs.run;

import io.quorate.base.disk.FileTrees;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fixture.Patience;
import io.quorate.node.log.LogOptions;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A live fabric of a test, gone with everything when the test is over. */
public final class TestFabric implements AutoCloseable {

  public static final Path SHIPPED = Path.of(System.getProperty("quorate.root", ".."), "fabrics");

  public static final long SEED = 11;

  public final LiveFabric live;
  public final FabricProcesses processes;
  private final Path root;
  private int runs;

  /** For runs without faults that strike processes: on few processors all switches share one. */
  public TestFabric(String file, LinkMode links) throws IOException {
    this(file, links, FaultSchedule.NONE, options(null), live -> {}, null);
  }

  /** Where these switches have a process each, which a test or a fault may kill or stop. */
  public static TestFabric killable(String file, LinkMode links, String... switches)
      throws IOException {
    return new TestFabric(file, links, killed(switches), options(null), live -> {}, null);
  }

  /** With frames that are authenticated by a key. */
  public TestFabric(String file, LinkMode links, Path key) throws IOException {
    this(file, links, FaultSchedule.NONE, options(key), live -> {}, null);
  }

  /** With somebody else's servers; S1 may be killed. */
  public TestFabric(String file, LinkMode links, String serverCommand) throws IOException {
    this(file, links, killed("S1"), options(null), live -> {}, serverCommand);
  }

  /** Where something is done to the fabric before its processes start. */
  public TestFabric(String file, LinkMode links, LaunchOptions options, Consumer<LiveFabric> before)
      throws IOException {
    this(file, links, FaultSchedule.NONE, options, before, options.server());
  }

  /** For a test that plays these faults itself. */
  public TestFabric(String file, LinkMode links, FaultSchedule faults, LaunchOptions options)
      throws IOException {
    this(file, links, faults, options, _ -> {}, options.server());
  }

  /** Faults that strike the processes of these switches. */
  public static FaultSchedule killed(String... switches) {
    return new FaultSchedule(
        Stream.of(switches).map(each -> new TimedFault(0, 0, new Fault.Reboot(each))).toList());
  }

  private static Fabric description(String file) {
    return FabricFile.read(SHIPPED.resolve(file));
  }

  private static LaunchOptions options(@Nullable Path key) {
    return new LaunchOptions(PortKind.FFM, SEED, true, key, LogOptions.DEFAULT);
  }

  private TestFabric(
      String file,
      LinkMode links,
      FaultSchedule faults,
      LaunchOptions options,
      Consumer<LiveFabric> before,
      @Nullable String serverCommand)
      throws IOException {
    root = Files.createTempDirectory(Path.of("/tmp"), "ql");
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    live =
        LiveFabric.up(
            description(file),
            SHIPPED.resolve(file),
            Scratch.options().withRoot(root).withLinks(links).withSeed(SEED));
    processes = FabricProcesses.sharing(live, options.withServer(serverCommand), faults);
    try {
      before.accept(live);
      processes.start();
    } catch (RuntimeException failed) {
      close();
      throw failed;
    }
  }

  /** Runs a workload while these faults befall it. */
  public LiveResult run(Duration duration, FaultSchedule faults, String workload)
      throws IOException {
    LiveScenario scenario =
        new LiveScenario(
            live.fabric(), Workload.parse(workload), faults, SEED + runs, duration.toNanos());
    return LiveRun.execute(
        live, processes, scenario, nextDirectory(), Budget.of(Patience.LIMIT), line -> {});
  }

  private Path nextDirectory() throws IOException {
    runs++;
    return Files.createDirectory(root.resolve("run-" + runs));
  }

  /** The slot that the switch's member will deliver next. */
  public long nextSlot(String switchName) {
    return processes.status(switchName).instance(0).nextSlot();
  }

  /** What the last run's clients drew from. */
  long lastSeed() {
    return SEED + runs - 1;
  }

  /** Where the last run was recorded. */
  Path lastRun() {
    return root.resolve("run-" + runs);
  }

  @Override
  public void close() throws IOException {
    KeptLogs.save(root);
    live.down();
    FileTrees.delete(root);
  }
}
