package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.machines.Part;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.node.log.LogOptions;
import io.quorate.operations.server.FirstFiles;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.launch.MachineLimits;
import io.quorate.ovs.run.LiveScenario;
import io.quorate.ovs.run.LiveSettings;
import io.quorate.ovs.run.ShortLinks;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServersMain;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.PortType;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The options for building a live fabric. */
final class LiveBuildOptions {
  private static final List<String> ONLY_BUILT_WITH =
      List.of(
          "--links",
          "--datapath",
          "--port-type",
          "--raw-port",
          "--no-record",
          "--no-fast-path",
          "--key",
          "--server",
          "--no-deterministic",
          "--files",
          "--criu",
          "--start-timeout",
          "--ignore-seccomp",
          "--revision",
          "--capture");

  @Option(
      names = "--links",
      paramLabel = "emulated|direct",
      description =
          "Emulate the fabric's latency, bandwidth and loss, or connect the ports directly."
              + " Default: `live run` emulates all links but those of at most 50us that no fault hits,"
              + " and `live up` emulates only when the file, a capture or a fault needs that.")
  private @Nullable String links;

  @Option(
      names = "--datapath",
      paramLabel = "auto|userspace|xdp|kernel",
      description =
          "What forwards frames: ovs-vswitchd alone, behind an XDP cache, or the openvswitch"
              + " module. Default: auto, which is xdp where possible.")
  private @Nullable String datapath;

  @Option(
      names = "--port-type",
      paramLabel = "system|afxdp|afxdp-pmd",
      description = "How switches read and write their ports. Default: system.")
  private String portType = "system";

  @Mixin private RawPortOption rawPort = new RawPortOption();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "Seed of the clients, and of the links and replicas when the fabric is built. Default:"
              + " 1.")
  private long seed = 1;

  @Option(
      names = "--no-record",
      description = "Do not record the replicas' inputs; runs then cannot be replayed.")
  private boolean silent;

  @Option(
      names = "--no-fast-path",
      description = "Do not let a BPF program order the requests and choose the replies.")
  private boolean noFastPath;

  @Option(
      names = "--key",
      paramLabel = "FILE",
      description =
          "Key with which switch processes authenticate their frames (docs/guarantees/security.md)."
              + " Default: none.")
  private @Nullable Path key;

  @Option(
      names = "--server",
      converter = ShippedRecipes.ShellCommand.class,
      paramLabel = "COMMAND",
      description =
          "Shell command that each service host runs, with $HOST_NAME, $HOST_ADDRESS,"
              + " $SERVICE_ADDRESS, $SERVICE_PORT"
              + " and $SERVER_DIR (docs/run/services.md). Default: the built-in key-value server.")
  private @Nullable String server;

  @Option(
      names = "--no-deterministic",
      description =
          "Run the server with its host's own clock, random numbers and threads. If its answers"
              + " depend on those, a replay gives it other data (docs/run/services.md).")
  private boolean isPlain;

  @Option(
      names = "--capture",
      paramLabel = "FILE",
      description =
          "Write every frame on every link into a new pcapng file, until the fabric is removed;"
              + " requires emulated links. Default: none.")
  private @Nullable Path capture;

  @Mixin private ServiceHostOptions hosts = new ServiceHostOptions();
  @Mixin ServerDataOptions serverData = new ServerDataOptions();

  UpOptions options() {
    LinkMode mode =
        switch (links) {
          case null -> LinkMode.EMULATED;
          case "emulated" -> LinkMode.EMULATED;
          case "direct" -> LinkMode.DIRECT;
          default -> throw wrong("--links " + links, "write emulated or direct");
        };
    PortType type =
        switch (portType) {
          case "system" -> PortType.SYSTEM;
          case "afxdp" -> PortType.AFXDP_NONPMD;
          case "afxdp-pmd" -> PortType.AFXDP;
          default -> throw wrong("--port-type " + portType, "write system, afxdp or afxdp-pmd");
        };
    UpOptions options = UpOptions.defaults().withLinks(mode).withPortType(type).withSeed(seed);
    if (datapath != null) {
      options =
          options.withDatapath(
              DatapathKind.named(datapath)
                  .orElseThrow(() ->
                      wrong("--datapath " + datapath, "write auto, userspace, xdp or kernel")));
    }
    return capture == null ? options : options.withCapture(newCapture(capture, mode));
  }

  /** For a fabric that stays up, whose links are emulated only if something needs that. */
  UpOptions standingOptions(Fabric fabric) {
    return links == null && capture == null
        ? options().withLinks(LinkMode.neededBy(fabric))
        : options();
  }

  private static Path newCapture(Path file, LinkMode mode) {
    if (mode != LinkMode.EMULATED) {
      throw BadFile.whole(
          "--capture " + file, "direct links cannot be captured", "leave --links direct out");
    }
    Path place = file.toAbsolutePath();
    if (Files.exists(place)) {
      throw BadFile.whole("--capture " + file, "already exists", "name a new file");
    }
    Path folder = place.getParent();
    if (folder == null || !Files.isDirectory(folder)) {
      throw BadFile.whole("--capture " + file, "its directory does not exist", "create it first");
    }
    return place;
  }

  @Nullable String server() {
    return server;
  }

  /** For a fabric that is built for this run, and whose files are in memory. */
  LaunchOptions launch(LiveScenario scenario) {
    LaunchOptions launch = scenario.launch(launch(false, false));
    if (isPlain && launch.hosts().isDeterministic()) {
      throw BadFile.whole(
          "--no-deterministic", "contradicts the workload, which needs that mode", "leave it out");
    }
    return launch;
  }

  /** {@code hasPlainLog} is true if a stored log was begun outside deterministic mode. */
  LaunchOptions launch(boolean isOnDisk, boolean hasPlainLog) {
    HostOptions given = hosts.read(false, isOnDisk);
    if (isPlain && given.isDeterministic()) {
      throw BadFile.whole(
          "--no-deterministic", "contradicts --deterministic and --tcp", "leave it out");
    }
    if (isPlain && server == null) {
      throw BadFile.whole("--no-deterministic", "needs --server", "leave the option out");
    }
    boolean isDeterministic = server != null && !isPlain && !hasPlainLog;
    HostOptions all =
        serverData.complete(isDeterministic ? given.underTheLogsClock() : given, server);
    // Only a saved state can take the place of the oldest requests.
    boolean mustGrow = isOnDisk && all.criu() == null && all.save() == null;
    return new LaunchOptions(rawPort.kind(), seed, !silent, key, LogOptions.DEFAULT)
        .withFastPath(!noFastPath)
        .withServer(server)
        .withHosts(mustGrow ? all.on(Upkeep.Storage.DISK) : all);
  }

  /** Recordings would fill the disk of a fabric that lasts. */
  void recordNothing() {
    silent = true;
  }

  private static BadFile wrong(String what, String remedy) {
    return BadFile.whole(what, "unknown", remedy);
  }

  /** For a fabric that stays up, and so has no summary. */
  static void nameIgnored(Fabric fabric, LinkMode mode, LaunchOptions launch, Console console) {
    for (String text : new LiveSettings(fabric, mode, launch).ignored().texts()) {
      console.complain("ignored: " + text);
    }
  }

  static void nameTooFewHosts(Fabric fabric, Console console) {
    fabric.perService().stream()
        .map(AttachChoices::limitOfHosts)
        .filter(each -> !each.isEmpty())
        .forEach(console::complain);
  }

  long seed() {
    return seed;
  }

  /** Rejects build options for a fabric that is already up. */
  static void requireNone(Console console, ParseResult parsed) {
    for (String option :
        Stream.concat(ONLY_BUILT_WITH.stream(), ServiceHostOptions.NAMES.stream()).toList()) {
      if (parsed.hasMatchedOption(option)) {
        throw BadFile.whole(
            option,
            "the fabric is already running",
            "leave the option out, or stop the fabric:  "
                + ShellText.word(console.command())
                + " live down");
      }
    }
  }

  /** {@code faults} are those of the run that follows; null if the fabric is only to stay up. */
  LiveFabric up(
      Fabric fabric,
      Path file,
      @Nullable FaultSchedule faults,
      LaunchOptions launch,
      LiveFabricHold hold) {
    LiveFabrics.requireSupported(fabric, launch);
    new MachineLimits(fabric, Part.WHOLE, launch.hosts())
        .requireRoom(options().runDirectory(fabric.name()), hold::say);
    var _ = new FirstFiles(options().runDirectory(fabric.name()), launch.hosts().files()).digest();
    UpOptions options = faults == null ? standingOptions(fabric) : options();
    List<String> direct =
        faults != null && links == null && capture == null
            ? ShortLinks.of(fabric, faults)
            : List.of();
    LiveFabric live = hold.take(() -> LiveFabric.up(fabric, file, options, direct));
    if (faults == null && launch.server() != null) {
      ServersMain.leaveHostsUntapped(live);
    }
    try {
      LiveFabrics.start(live, launch, faults == null ? FaultSchedule.NONE : faults, hold::say);
      return live;
    } catch (TopologyException e) {
      // A Paxos fabric stays up, so that the logs of its processes can be read.
      hold.leave(fabric.hasPaxos());
      throw e;
    }
  }
}
