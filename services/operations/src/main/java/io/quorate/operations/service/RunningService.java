package io.quorate.operations.service;

import io.quorate.operations.machine.JoinedFabric;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.mininet.Deployments;
import io.quorate.ovs.switchprocess.LaunchOptions;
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
      throw new TopologyException(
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
      throw new TopologyException(
          purpose
              + " needs one service, with --server in deterministic mode; use the server's own tools as a client");
    }
    return new RunningService(
        live, joined.isPresent() ? joined.get() : new FabricProcesses(live, options), options);
  }
}
