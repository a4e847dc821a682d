package io.quorate.operations.service;

import io.quorate.hosts.LogStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.operations.server.HeldServers;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.mininet.Deployments;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives commands such as {@code live backup} access to a running fabric that replicates a user's
 * server in deterministic mode.
 */
public record RunningService(Deployment live, SwitchProcesses switches, LaunchOptions options) {
  /**
   * Finds a running fabric by its name.
   *
   * @param fabricName may be null if only one fabric is running
   * @param purpose names the caller's operation in the error message, if the fabric is unsuitable
   */
  public static RunningService of(@Nullable String fabricName, String purpose) {
    List<String> names =
        Stream.concat(LiveFabrics.running().stream(), JoinedFabric.names().stream())
            .distinct()
            .toList();
    if (fabricName == null && names.size() != 1) {
      throw new OperationFailure(
          names.isEmpty()
              ? "no fabric is running; start one with `quorate live up`"
              : String.join(" and ", names) + " are running; choose one with --fabric");
    }
    String name = fabricName == null ? names.getFirst() : fabricName;
    Optional<JoinedFabric> joined = JoinedFabric.named(name);
    Deployment live =
        joined.isPresent()
            ? Deployments.open(AgentFiles.root().resolve(name))
            : LiveFabrics.open(name);
    LaunchOptions options = live.fabric().hasPaxos() ? LaunchOptions.of(live) : null;
    if (options == null
        || options.server() == null
        || !options.hosts().isDeterministic()
        || live.fabric().services().size() > 1) {
      throw new OperationFailure(
          purpose
              + " needs one service, with --server in deterministic mode; use the server's own tools as a client");
    }
    return new RunningService(
        live, joined.isPresent() ? joined.get() : new FabricProcesses(live, options), options);
  }

  PacketLogs logs() {
    return PacketLogs.ofAllServices(switches).getFirst();
  }

  RestartStatus restartAt(String member) {
    LogStatus log = switches.status(member).instance(0).packetLog();
    RestartStatus status = log == null ? null : log.restart();
    if (status == null) {
      throw new OperationFailure(member + " has no packet log yet; see `quorate live status`");
    }
    return status;
  }

  String memberOf(String host) {
    return live.fabric().host(host).attachedTo();
  }

  /** Has the host's server replaced by one that replays the log. */
  void resync(String host) {
    switches.tell(memberOf(host), new SwitchRequest.Resync(host));
  }

  List<String> hosts() {
    return ServicePort.of(live.fabric()).stream().map(each -> each.host().name()).toList();
  }

  /** Asks the process of a host's servers, on whichever machine. Throws if that fails. */
  HeldServers.Answer ask(ServerRequest.ForRestart request) {
    if (switches instanceof JoinedFabric joined) {
      String machine = joined.machines().running(request.host()).orElseThrow().name();
      return joined
          .request(machine, new MachineRequest.AskServers(request), HeldServers.Answer.class)
          .answer();
    }
    return HeldServers.ask(live.runDirectory(), request);
  }

  /** Tells all hosts that answer. */
  void tellAll(ServerRequest.ForRestart.Step step) {
    for (String host : hosts()) {
      try {
        var _ = ask(new ServerRequest.ForRestart(host, step, 0));
      } catch (TopologyException silent) {
        // The machine is down, or runs an earlier release. A restart needs only a majority.
      }
    }
  }
}
