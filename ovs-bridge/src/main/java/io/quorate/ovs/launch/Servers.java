package io.quorate.ovs.launch;

import static java.util.stream.Collectors.joining;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.process.StartOptions;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.HostStatus.State;
import io.quorate.ovs.server.OpenPorts;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.server.UserServers;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Starts the process that looks after the service hosts' servers. */
final class Servers {

  /** The name of that process. */
  static final String PROCESS = "servers";

  /** The process itself gives up on a server sooner, but may first have many files to copy. */
  private static final Duration TIMEOUT = Duration.ofDays(1);

  /**
   * How long to keep waiting after a server's start timeout. The C library that Quorate preloads
   * into the server can then report the timeout first, and say where the server is stuck.
   */
  private static final Duration REFUSAL_TIME = Duration.ofSeconds(10);

  private Servers() {}

  /** Returns when all servers that it starts listen; does nothing without service hosts. */
  static void start(Deployment live, LaunchOptions options) {
    int hosts = ServicePort.here(live).size();
    if (hosts == 0) {
      return;
    }
    Path directory = live.runDirectory();
    Path socket = ServerRequest.socket(directory);
    try {
      Files.createDirectories(RunFile.HOSTS.in(directory));
      Path own = Files.createDirectories(RunFile.SERVERS.in(directory));
      boolean isPrivate = reachFoldersByMounts(live, options);
      if (isPrivate) {
        Files.setAttribute(own, "unix:gid", RunUser.of(directory).group());
      }
      Files.setPosixFilePermissions(
          own, PosixFilePermissions.fromString(isPrivate ? "rwx--x---" : "rwxr-xr-x"));
    } catch (IOException e) {
      throw new TopologyException("cannot write into " + directory + ": " + e.getMessage(), e);
    }
    List<String> command = ProcessCommands.servers(live, hosts, options);
    Process process =
        live.startBesideSwitches(
            PROCESS,
            UserServers.Provider.find()
                .map(each -> each.withFolder(live, command))
                .orElse(command));
    BooleanSupplier isOver = () -> Files.exists(socket) || !process.isAlive();
    warnOfForgottenTcp(live, isOver);
    Wait.until(TIMEOUT, "a server is not listening", isOver);
    if (!Files.exists(socket)) {
      throw new TopologyException(lastWords(directory));
    }
    if (!live.isShared()) {
      RunUser.of(directory).ownSockets(List.of(socket));
    }
  }

  /**
   * Warns that the user may have forgotten {@code --tcp}, if the server listens only on TCP. This
   * is not an error, because a server may bind its UDP port long after its TCP port.
   */
  private static void warnOfForgottenTcp(Deployment live, BooleanSupplier isOver) {
    ServicePort first = ServicePort.here(live).getFirst();
    String host = first.host().name();
    int sightings = 0;
    while (sightings < 2 && !Wait.atMost(Duration.ofSeconds(2), isOver)) {
      sightings += OpenPorts.in(live.hostNamespace(host)).isOnlyTcp(first.port()) ? 1 : 0;
    }
    if (!isOver.getAsBoolean()) {
      System.err.println(
          "warning: so far the server on %s listens on port %s for TCP only; for a TCP server, press Ctrl-C and add --tcp"
              .formatted(host, first.port()));
    }
  }

  /**
   * True if each server reaches its data folder only through a mount, so that other users need no
   * access to the folder's real path. The real path is still used without deterministic mode, with
   * --save, and with a log that was begun under the first revision of deterministic mode.
   */
  private static boolean reachFoldersByMounts(Deployment live, LaunchOptions options) {
    return !live.isShared()
        && options.hosts().isDeterministic()
        && options.hosts().save() == null
        && PreloadedLibrary.newestRevision() > Revision.FIRST
        && (live.part().isWhole()
            || UserServers.Provider.find().filter(each -> each.hasEnvironment(live)).isPresent());
  }

  /** The servers of a process that has died still hold their ports. */
  static void restart(Deployment live, LaunchOptions options) {
    for (ServicePort port : ServicePort.here(live)) {
      RunningProcess.in(live.hostNamespace(port.host().name()))
          .forEach(RunningProcess::killWithChildren);
    }
    UncheckedIo.run(() -> Files.deleteIfExists(ServerRequest.socket(live.runDirectory())));
    start(live, options);
  }

  /**
   * Under the log's clock a server runs only once its switch has started it. Returns when all have
   * come to rest, and throws if one has ended.
   */
  static void awaitStarted(Deployment live, LaunchOptions options, SwitchProcesses switches) {
    if (!options.hosts().isDeterministic() || options.hosts().ownServers()) {
      return;
    }
    BooleanSupplier haveStarted =
        () -> {
          List<HostStatus> waiting = starting(switches);
          for (HostStatus each : waiting) {
            String ending = new ServerRequest.Check(each.name()).send(live.runDirectory());
            if (!ending.isEmpty()) {
              throw new TopologyException(ending + adviceOnRevision(options, each));
            }
          }
          return waiting.isEmpty();
        };
    StartOptions start = options.hosts().start();
    if (!Wait.atMost(start.timeout().plus(REFUSAL_TIME), "the servers to start", haveStarted)) {
      throw new TopologyException(
          ("the server on %s %s; see its log in the run"
                  + " directory, and docs/run/deterministic.md#what-it-does-not-cover")
              .formatted(
                  starting(switches).stream().map(HostStatus::name).collect(joining(", ")),
                  start.overdue()));
    }
  }

  private static String adviceOnRevision(LaunchOptions options, HostStatus host) {
    StartOptions start = options.hosts().start();
    return host.revision() == 0 || start.revisionUpTo(host.revision()) == host.revision()
        ? start.adviceOnRevision()
        : "; this log keeps revision %s, so --revision needs a new folder for --data"
            .formatted(host.revision());
  }

  private static List<HostStatus> starting(SwitchProcesses switches) {
    return switches.answering().values().stream()
        .flatMap(each -> each.instances().stream())
        .flatMap(each -> each.hosts().stream())
        .filter(each -> each.state() != State.IN_STEP && each.state() != State.NOT_SERVED)
        .toList();
  }

  private static String lastWords(Path directory) {
    Path log = RunFile.LOGS.in(directory).resolve(PROCESS + ".log");
    try {
      return Files.readAllLines(log).stream()
          .filter(each -> !each.startsWith("\t"))
          .reduce("the process of the servers has ended", (_, last) -> last);
    } catch (IOException unreadable) {
      return "the process of the servers has ended; " + log + " tells why";
    }
  }
}
