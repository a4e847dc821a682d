package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.edge.KernelSupport;
import io.quorate.ovs.launch.Attachment;
import io.quorate.ovs.mininet.AttachOptions;
import io.quorate.ovs.mininet.AttachedRoot;
import io.quorate.ovs.mininet.AttachedSettings;
import io.quorate.ovs.mininet.AttachedVariant;
import io.quorate.ovs.mininet.Mininet;
import io.quorate.ovs.mininet.RoleOptions;
import io.quorate.ovs.run.AttachPlan;
import io.quorate.ovs.run.LiveRunDirectory;
import io.quorate.ovs.run.PlayableFaults;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.paxos.Durability;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate attach}: replicas beside switches that somebody else runs. */
@Command(
    name = "attach",
    description = {
      "Chooses switches for replicas, clients and service hosts, and adds a port and flows to the"
          + " switches; other traffic is not affected.",
      "Records your clients until Ctrl-C, or runs its own for --duration. Then checks the run,"
          + " writes a run directory and restores the network (docs/run/attach.md)."
    },
    footer = {
      "  sudo ./quorate attach --mininet",
      "  sudo ./quorate attach --mininet --switches s1,s2,s3 --duration 10s --out runs/mine",
      "  sudo ./quorate attach --mininet --duration 10s --faults random --seed 7",
      "  sudo ./quorate attach --clean"
    })
final class AttachVerb implements Callable<Integer>, Checkable {

  private static final int PORT_MAX = 65_535;
  private static final int PORT = 7_000;
  private static final long LINK_DELAY_NS_MAX = 100_000_000;

  private final Console console;

  @Option(names = "--mininet", description = "Attach to the Mininet that runs on this machine.")
  private boolean mininet;

  @Mixin private RoleFlags roles = new RoleFlags();

  @Option(
      names = "--service",
      paramLabel = "IP:PORT",
      description =
          "Address of the service; must be unused. Default: 10.0.0.100:7000, or another free"
              + " address in the clients' subnet.")
  private @Nullable String service;

  @Option(
      names = "--durable",
      description =
          "Replicas keep their state on disk while attached. Default: in memory, unless the group,"
              + " the faults or a protocol of your own need disks.")
  private boolean durable;

  @Option(
      names = "--through-switches",
      description =
          "Send every frame through Open vSwitch, so that captures, mirrors and counters see all."
              + " Default: most go past it, which is faster.")
  private boolean throughSwitches;

  @Option(
      names = "--fast-path",
      negatable = true,
      description = "Has no effect, like --no-fast-path.")
  private @Nullable Boolean fastPath;

  @Option(
      names = "--link-delay",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Add this one-way delay to every link that the service uses, also without netem. The"
              + " saved fabric file includes it. Default: none.")
  private long linkDelayNs;

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description =
          "Change a key under paxos or cost, like paxos.batch=16, or service.class, model or agree, in the fabric that describes the"
              + " network (docs/test/experiments.md). May be repeated.")
  private List<String> changes = List.of();

  @Option(names = OwnCode.PROTOCOL, paramLabel = "PATH:CLASS", description = OwnCode.PROTOCOL_TEXT)
  private @Nullable String protocol;

  @Mixin private BaselineOption baseline = new BaselineOption();

  @Mixin private RawPortOption rawPort = new RawPortOption();

  @Option(
      names = "--own-servers",
      description =
          "The service hosts run your own servers. Default: a key-value server is started on"
              + " each.")
  private boolean ownServers;

  @Option(
      names = "--ovs-rundir",
      paramLabel = "DIR",
      description = "Open vSwitch's run directory. Default: $OVS_RUNDIR, or /var/run/openvswitch.")
  private @Nullable Path ovsDirectory;

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description = "Name of this attachment, if there are several. Default: mininet.")
  private String name = "mininet";

  @Option(names = "--clean", description = "Remove what a killed attachment has left, and exit.")
  private boolean clean;

  @Mixin private ServiceHostOptions serviceHosts = new ServiceHostOptions();

  @Mixin private AttachRunOptions run = new AttachRunOptions();

  AttachVerb(Console console) {
    this.console = console;
  }

  @Override
  public void check() {
    var _ = options();
    var _ = run.plan(ownServers, settings().sample());
    var _ = run.faults(console);
  }

  @Override
  public Integer call() {
    if (clean) {
      boolean any = LiveVerb.told("attach", console, () -> Attachment.clean(directory()));
      console.out().print("attach: %s%n".formatted(any ? name + " is gone" : "nothing was left"));
      return ExitCode.FINE;
    }
    AttachOptions options = options();
    Function<FaultSchedule, AttachPlan> plan = run.plan(ownServers, settings().sample());
    Function<Fabric, FaultSchedule> faults = run.faults(console);
    return LiveVerb.told("attach", console, () -> attach(options, faults, plan));
  }

  private Path directory() {
    if (!name.matches("[A-Za-z][A-Za-z0-9_.-]{0,30}")) {
      throw BadFile.whole(
          "--name " + name, "is not a valid name", "use letters, digits, _ . and -");
    }
    return AttachedRoot.place(UpOptions.defaultRoot(), name);
  }

  private AttachOptions options() {
    if (!mininet) {
      throw BadFile.whole(
          "attach",
          "--mininet is required",
          ShellText.asCalled(console, "write quorate attach --mininet, or --clean"));
    }
    long electionNs = roles.electionNs();
    RoleOptions named = roles.options();
    int colon = service == null ? -1 : colonOf(service);
    AttachedSettings settings = settings();
    OwnCode.requireLive(settings.sample());
    boolean needsDisks = durable || settings.sample().ownProtocol() != null;
    return new AttachOptions(
        directory(),
        ovsDirectory == null ? AttachOptions.defaultOvsDirectory() : ovsDirectory,
        settings.members(named.switches()),
        named.standby(),
        named.ingress(),
        settings.leader(named.leader()),
        named.clients(),
        named.hosts(),
        service == null ? "" : service.substring(0, colon),
        service == null ? PORT : Integer.parseInt(service.substring(colon + 1)),
        settings.isDurable(needsDisks) || run.drawsFaults()
            ? Durability.DURABLE
            : Durability.VOLATILE,
        electionNs,
        !throughSwitches,
        variant(settings));
  }

  private AttachedSettings settings() {
    Stream<String> named =
        Stream.ofNullable(protocol).map(each -> OwnCode.protocol(each).toString());
    return new AttachedSettings(Stream.concat(changes.stream(), named).toList());
  }

  private AttachedVariant variant(AttachedSettings settings) {
    if (linkDelayNs > LINK_DELAY_NS_MAX) {
      throw BadFile.whole(
          "--link-delay " + Units.time(linkDelayNs),
          "is out of range",
          "write at most " + Units.time(LINK_DELAY_NS_MAX));
    }
    Baseline wanted = baseline.baseline();
    if (wanted != Baseline.SWITCHES && ownServers) {
      throw BadFile.whole(
          "--baseline " + wanted.word(),
          "moves the servers to hosts of its own, so it cannot use yours",
          "leave out --own-servers");
    }
    return new AttachedVariant(wanted, linkDelayNs, settings.ofFile());
  }

  /** Checks an address with a port, and returns where they part. */
  private static int colonOf(String service) {
    int colon = service.lastIndexOf(':');
    String port = service.substring(colon + 1);
    if (colon < 0
        || !port.matches("[1-9][0-9]{0,4}")
        || Integer.parseInt(port) > PORT_MAX
        || !isAddress(service.substring(0, colon))) {
      throw BadFile.whole(
          "--service " + service,
          "is not an address and port",
          "write 10.0.0.100:7000, or for a class --set service.class=PATH:CLASS");
    }
    return colon;
  }

  private static boolean isAddress(String text) {
    try {
      var _ = Ipv4Address.parse(text);
      return true;
    } catch (IllegalArgumentException none) {
      return false;
    }
  }

  /** Only the user can start these servers in the mode that {@code live up} would choose. */
  private HostOptions inModeOfServers(HostOptions hosts, AttachOptions options) {
    if (!ownServers || hosts.isDeterministic()) {
      return hosts;
    }
    if (Mininet.hasPreloadedServer(options.servicePort())) {
      return hosts.underTheLogsClock();
    }
    console.complain(
        "your servers run outside deterministic mode, unlike those of `live up`; to test that mode,"
            + " start them with `preload` (docs/run/deterministic.md)");
    return hosts;
  }

  private Integer attach(
      AttachOptions options,
      Function<Fabric, FaultSchedule> faults,
      Function<FaultSchedule, AttachPlan> plan) {
    LaunchOptions processes =
        new LaunchOptions(rawPort.kind(), run.seed(), true)
            .withFastPath(!Boolean.FALSE.equals(fastPath))
            .withHosts(
                inModeOfServers(
                    run.completed(serviceHosts.read(ownServers), settings().sample()), options));
    if (processes.hosts().hasStreams()) {
      KernelSupport.require();
    }
    try (AttachSession session = new AttachSession(console, run.json())) {
      try (Attachment attachment = Attachment.begin(options, processes, faults, session)) {
        FaultSchedule wanted = faults.apply(attachment.fabric());
        PlayableFaults playable = PlayableFaults.beside(attachment.attached(), ownServers);
        AttachPlan planned =
            plan.apply(
                run.drawsFaults()
                    ? playable.among(wanted, session::tell)
                    : playable.require(wanted));
        try (LiveRunDirectory directory = run.directory(name)) {
          return session.run(attachment, planned, directory, run);
        }
      } catch (RuntimeException e) {
        session.failed(e);
        throw e;
      }
    }
  }
}
