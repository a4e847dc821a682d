package io.quorate.operations.service;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.base.unit.SizeUnits;
import io.quorate.fabric.ClassCopies;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.data.LostSwitches;
import io.quorate.operations.data.WatchdogProcess;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.server.FirstEnvironment;
import io.quorate.operations.server.ServerFileNotes;
import io.quorate.ovs.edge.KernelSupport;
import io.quorate.ovs.host.DhcpClients;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.launch.UserFlowCheck;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.mininet.AttachedRoot;
import io.quorate.ovs.mininet.Deployments;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.ServersMain;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.PowerFailure;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.NamespaceGroup;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import io.quorate.paxos.Bootstrap;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds, starts and describes this machine's live fabrics, with or without Paxos. */
public final class LiveFabrics {

  private LiveFabrics() {}

  /** The names of the running fabrics, sorted. */
  public static List<String> running() {
    Path root = UpOptions.defaultRoot();
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> places = Files.list(root)) {
      return places
          .filter(LiveFabric::isOne)
          .map(each -> String.valueOf(each.getFileName()))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw BadFile.whole(root.toString(), "cannot be read: " + e.getMessage(), "are you root?");
    }
  }

  /** Throws if this machine has a fabric that this user cannot see. */
  public static void requireAccess() {
    Path root = UpOptions.defaultRoot();
    Stream.of(root, AgentFiles.root(), AttachedRoot.place(root, ".").normalize())
        .flatMap(each -> Stream.ofNullable(each.toFile().listFiles()))
        .flatMap(Stream::of)
        .filter(each -> RunningFabric.isClosed(each.toPath()))
        .findFirst()
        .ifPresent(closed -> {
          throw BadFile.whole(closed.toString(), "is closed to this user", "run as root");
        });
  }

  /** The running fabric of that name; a {@link BadFile} if there is none. */
  public static LiveFabric open(String name) {
    if (!running().contains(name)) {
      throw notRunning(name);
    }
    return LiveFabric.open(UpOptions.defaults().runDirectory(name));
  }

  /** The error for an unknown name, which lists the known ones. */
  public static BadFile notRunning(String name) {
    List<String> running = running();
    return BadFile.whole(
        name,
        "no such fabric is running",
        running.isEmpty() ? "start one with `live up`" : "running: " + String.join(", ", running));
  }

  /** The run directories of the attached fabrics whose owners run. */
  private static List<Path> attached() {
    Path root = UpOptions.defaultRoot();
    List<String> abandoned = AttachedRoot.abandoned(root);
    return Stream.ofNullable(AttachedRoot.place(root, ".").normalize().toFile().listFiles())
        .flatMap(Stream::of)
        .filter(each -> !abandoned.contains(each.getName()))
        .map(File::toPath)
        .filter(each -> AttachedFabric.isAt(each) && Files.exists(RunFile.LAUNCH_OPTIONS.in(each)))
        .sorted()
        .toList();
  }

  /** A heading for each attached fabric, then its switches and hosts. */
  public static List<String> describeAttached() {
    List<String> lines = new ArrayList<>();
    for (Path place : attached()) {
      Deployment attached = Deployments.open(place);
      lines.add(place.getFileName() + ", attached");
      processes(attached).describe().forEach(each -> lines.add("  " + each));
    }
    return lines;
  }

  private static FabricProcesses processes(Deployment live) {
    return new FabricProcesses(live, LaunchOptions.of(live));
  }

  /**
   * Has a service host restarted and fed again, and returns the name of its fabric.
   *
   * @param fabricName null if only one running or attached fabric has that host
   */
  public static String resync(String host, @Nullable String fabricName) {
    if (reachable(fabricName)
        .filter(each -> serviceHost(each.fabric(), host).isPresent())
        .flatMap(each -> PacketLogs.ofAllServices(each).stream())
        .anyMatch(PacketLogs::areServersTheOnlyCopy)) {
      throw BadFile.whole(
          host,
          "no member can replay its log, so a new server could not get the data",
          "`live status` says what is left to do");
    }
    reachable(fabricName)
        .filter(each -> serviceHost(each.fabric(), host).isPresent())
        .forEach(each -> requireSameVariables(each.runDirectory(), each.fabric()));
    return tellSwitchOf(host, fabricName, new SwitchRequest.Resync(host));
  }

  /**
   * Throws if this process has another value of a variable that the servers' command names. The new
   * servers of a running fabric get the stored value, so a leaked password would stay in force.
   */
  public static void requireSameVariables(Path runDirectory, Fabric fabric) {
    FirstEnvironment first = new FirstEnvironment(runDirectory);
    if (!first.isStored() || !Files.exists(RunFile.LAUNCH_OPTIONS.in(runDirectory))) {
      return;
    }
    LaunchOptions launch = LaunchOptions.of(runDirectory, fabric.name());
    List<String> changed = first.changedVariables(String.valueOf(launch.server()), System.getenv());
    if (!changed.isEmpty()) {
      boolean startApplies =
          launch.hosts().ownFiles().holdData() && DataFolder.of(runDirectory).isPresent();
      throw BadFile.whole(
          "$" + String.join(", $", changed),
          "the servers were started with another value, and would keep that value",
          "to go on without the change, unset the variable. To apply it, "
              + (startApplies
                  ? "run `live down`, and then the same `live up` with the new value"
                  : "begin a new fabric, with a backup as --files"));
    }
  }

  /**
   * Returns the warning for an operator who accepts a host that is not in step: the host's server
   * may lack writes that clients saw succeed.
   */
  public static List<String> describeTrust(String host, @Nullable String fabricName) {
    return reachable(fabricName)
        .flatMap(each -> each.answering().values().stream())
        .flatMap(each -> each.instances().stream())
        .flatMap(each -> each.hosts().stream())
        .filter(each -> each.name().equals(host) && each.state() != HostStatus.State.IN_STEP)
        .map(each ->
            "accepting %s, which is %s: %s. Its server may lack writes that clients saw succeed. On a disk, its former server's files stay in servers/%s.last-TIME"
                .formatted(host, each.state().words(), each.reason(), host))
        .toList();
  }

  /** As {@link #resync}, but lets the host count as it is. */
  public static String trust(String host, @Nullable String fabricName) {
    return tellSwitchOf(host, fabricName, new SwitchRequest.Trust(host));
  }

  private static String tellSwitchOf(
      String host, @Nullable String fabricName, SwitchRequest request) {
    List<SwitchProcesses> found =
        reachable(fabricName).filter(each -> serviceHost(each.fabric(), host).isPresent()).toList();
    List<String> names = found.stream().map(each -> each.fabric().name()).toList();
    if (found.isEmpty()) {
      throw BadFile.whole(
          host,
          "is not a service host of a running fabric"
              + (fabricName == null ? "" : " called " + fabricName),
          "`live status` lists the fabrics");
    }
    if (found.size() > 1) {
      throw BadFile.whole(
          host, "is a service host of " + String.join(" and ", names), "choose one with --fabric");
    }
    SwitchProcesses live = found.getFirst();
    live.tell(serviceHost(live.fabric(), host).orElseThrow().attachedTo(), request);
    return names.getFirst();
  }

  /** The running, attached and joined fabrics of that name; all of them for null. */
  static Stream<SwitchProcesses> reachable(@Nullable String fabricName) {
    return Stream.concat(
        deployments(fabricName),
        JoinedFabric.names().stream()
            .filter(each -> fabricName == null || each.equals(fabricName))
            .flatMap(each -> JoinedFabric.named(each).stream()));
  }

  private static Stream<SwitchProcesses> deployments(@Nullable String fabricName) {
    return Stream.concat(
            running().stream()
                .map(UpOptions.defaults()::runDirectory)
                .filter(each -> !NamespaceGroup.isOne(each)),
            attached().stream())
        .filter(each -> fabricName == null || String.valueOf(each.getFileName()).equals(fabricName))
        .map(Deployments::open)
        .filter(each -> each.fabric().hasPaxos())
        .map(LiveFabrics::processes);
  }

  private static Optional<Host> serviceHost(Fabric fabric, String name) {
    return ServicePort.of(fabric).stream()
        .map(ServicePort::host)
        .filter(each -> each.name().equals(name))
        .findFirst();
  }

  /** Checks up front what would otherwise fail only after the fabric has been built. */
  public static void requireSupported(Fabric fabric, LaunchOptions launch) {
    if (ProvidedStore.isIn(fabric)) {
      throw BadFile.whole(
          fabric.name(),
          "\"machine: store\" is not supported on live fabrics",
          "simulate it with `quorate run`, or start a real store with `quorate store`");
    }
    if (fabric.hasPaxos() && fabric.service().machine() == Service.Machine.CONTROLLER) {
      throw BadFile.whole(
          fabric.name(),
          "\"machine: controller\" is not supported on live fabrics",
          "simulate it with `quorate run`, or start real switches with `quorate control demo`");
    }
    DhcpClients.requireProgram(fabric);
    if (!fabric.hasPaxos() && (launch.key() != null || launch.server() != null)) {
      throw BadFile.whole(
          fabric.name(),
          "is a plain network, which has no service",
          "leave out --key and --server");
    }
    if (launch.key() != null) {
      var _ = GroupKey.read(launch.key());
    }
    boolean served = hasServiceHosts(fabric);
    if (launch.server() != null && !served) {
      throw BadFile.whole(
          "--server " + launch.server(),
          fabric.name() + " has no service hosts: its service is inside the switches",
          "leave it out");
    }
    if (!served && !launch.hosts().equals(HostOptions.DEFAULT)) {
      throw BadFile.whole(
          fabric.name(),
          "has no service hosts",
          "leave out --request-id, --host-log, --save, --load, --may-differ, --deterministic"
              + " and --tcp");
    }
    if (launch.server() != null && launch.hosts().isDeterministic()) {
      int newest = PreloadedLibrary.newestRevision();
      if (launch.hosts().start().fallsBackOn(newest)) {
        throw BadFile.whole(
            "--server",
            "cannot be confined to its own folders without x86-64 and Linux 5.12",
            "to run it all the same, add --revision "
                + newest
                + " (docs/run/deterministic.md#revisions)");
      }
      try {
        var _ = PreloadedLibrary.installed();
      } catch (ServerFailure e) {
        throw BadFile.whole(
            "--server", String.valueOf(e.getMessage()), "see docs/run/deterministic.md");
      }
    }
    if (launch.hosts().ownFiles().holdData() && fabric.services().size() > 1) {
      throw BadFile.whole(
          "--data-in-files",
          fabric.name() + " has several services",
          "give each service a fabric of its own");
    }
    if (launch.hosts().hasStreams()) {
      KernelSupport.require();
    }
    UserFlowCheck.requireSayable(fabric);
  }

  /**
   * Warns if the servers' environment may surprise the user. Call before the servers of a fabric
   * start.
   */
  public static void warnOfServers(
      Path runDirectory, LaunchOptions launch, Consumer<String> logger) {
    String command = launch.server();
    if (command == null || !launch.hosts().isDeterministic()) {
      return;
    }
    new FirstEnvironment(runDirectory)
        .warning(command)
        .ifPresent(each -> logger.accept("warning: " + each));
  }

  public static boolean hasServiceHosts(Fabric fabric) {
    return fabric.perService().stream()
        .anyMatch(each -> each.service().delivery() == Service.Delivery.PACKETS);
  }

  /** Checks that the running fabric is the one that a file describes. */
  public static void requireSame(LiveFabric live, Fabric wanted, String file) {
    if (!ClassCopies.text(live.fabric()).equals(ClassCopies.text(wanted))) {
      throw BadFile.whole(
          file,
          "differs from the running fabric",
          "`live reload` applies the changes, and `live down` stops the fabric");
    }
  }

  /**
   * Starts the processes of a fabric that has just been built.
   *
   * @param faults those of the first run, which decide which switches may share a process
   */
  public static void start(
      LiveFabric live, LaunchOptions launch, FaultSchedule faults, Consumer<String> logger) {
    live.warnings().forEach(each -> logger.accept("warning: " + each));

    if (live.fabric().hasPaxos()) {
      startPaxos(live, launch, faults, logger);
    }
    // Frames reach the apps only once the switch processes have installed admission.
    if (live.fabric().hasNetwork()) {
      new LiveNetwork(live, logger).start();
    }
  }

  /** As {@link #start} for a fabric on disk, but waits neither for a leader nor for the replay. */
  public static void startFrom(
      DataFolder data, LiveFabric live, LaunchOptions launch, Consumer<String> logger) {
    Stream.concat(live.warnings().stream(), new RoundTrips(live.fabric()).warnings().stream())
        .forEach(each -> logger.accept("warning: " + each));
    warnOfServers(live.runDirectory(), launch, logger);
    FabricProcesses processes = FabricProcesses.sharing(live, launch, FaultSchedule.NONE);
    ServersMain.leaveHostsUntapped(live);
    boolean isNew = !data.hasData();
    if (isNew) {
      processes.writeLogs(Bootstrap.newClusterId(new SecureRandom()));
    } else {
      UncheckedIo.run(() -> LostSwitches.replace(live));
      UncheckedIo.run(() -> PowerFailure.recover(live));
    }
    ControllerProcess controller = new ControllerProcess(live);
    controller.start();
    controller.awaitSynced();
    processes.startServers();
    if (isNew) {
      data.finish();
    }
    processes.startAllSwitches();
    launch.write(live.runDirectory());
    if (live.fabric().hasNetwork()) {
      processes.awaitLeaders();
      new LiveNetwork(live, logger).start();
    }
  }

  private static void startPaxos(
      LiveFabric live, LaunchOptions launch, FaultSchedule faults, Consumer<String> logger) {
    new RoundTrips(live.fabric()).warnings().forEach(each -> logger.accept("warning: " + each));
    warnOfServers(live.runDirectory(), launch, logger);
    try {
      FabricProcesses.sharing(live, launch, faults).start();
    } catch (TopologyException e) {
      throw new OperationFailure(e.getMessage() + "; quorate live down removes the fabric", e);
    }
  }

  /** Says what forwards the frames and, if that is the slowest way, what prevents a faster one. */
  public static String describeDatapath(LiveFabric live) {
    String obstacle =
        live.datapath() == DatapathKind.USERSPACE
            ? DatapathKind.XDP.obstacle(live.fabric(), live.portType())
            : "";
    return "forwarding with "
        + live.datapath().description()
        + (obstacle.isEmpty() ? "" : " (" + obstacle + ")");
  }

  /** A heading, then a line for each switch, and for each ordinary host. */
  public static List<String> describe(LiveFabric live) {
    List<String> lines = new ArrayList<>(new ControllerProcess(live).describe());
    if (live.fabric().hasPaxos()) {
      lines.addAll(processes(live).describe());
      lines.addAll(AutomaticRestart.describe(processes(live), live));
      lines.addAll(ServerFileNotes.of(live));
      lines.addAll(ServiceRescue.advice(processes(live), live));
    }
    if (live.fabric().hasNetwork()) {
      lines.addAll(new LiveNetwork(live, _ -> {}).describeHosts());
    }
    DataFolder.of(live.runDirectory())
        .ifPresent(data -> {
          lines.add(
              "data: %s, on a disk with %s free"
                  .formatted(
                      data.path(),
                      SizeUnits.format(
                          RunFile.SWITCHES.in(live.runDirectory()).toFile().getUsableSpace())));
          if (!new WatchdogProcess(live.runDirectory()).isRunning()) {
            lines.add(
                "warning: the watchdog has ended, so no process is restarted; run the same `live up` again");
          }
        });
    lines.replaceAll(each -> "  " + each);
    lines.addFirst(
        live.fabric().name()
            + ", "
            + live.links().present()
            + " links, "
            + live.datapath().description());
    return lines;
  }
}
