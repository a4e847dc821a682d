package io.quorate.simulations.control;

import static java.util.Objects.requireNonNull;

import io.quorate.fabric.Host;
import io.quorate.sim.HostNode;
import io.quorate.sim.nodes.ClusterContext;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The machines of a run, and what watches them. */
record Site(
    RunScope scope,
    CommitLog log,
    StoreCluster store,
    List<ControllerMachine> controllers,
    List<BridgeMachine> bridges,
    ApiCalls api,
    TrafficCheck traffic,
    PhysicalNetwork physical,
    Guests guests,
    GatewayCheck gateways) {

  static Site of(ClusterContext context, MachineRoles roles, GatewayFaults faults) {
    RunScope scope = new RunScope(context);
    Map<String, HostNode> hosts = context.network().fabric().hosts();
    Function<Host, HostNode> node = host -> requireNonNull(hosts.get(host.name()));
    CommitLog log = new CommitLog();
    log.watch(new AddressCheck(scope, log)::committed);
    Streams streams = new Streams(scope.simulator, hosts.values());
    StoreCluster store =
        new StoreCluster(scope, roles.store().stream().map(node).toList(), streams, log);
    List<ControllerMachine> controllers =
        roles.controllers().stream()
            .map(host -> new ControllerMachine(scope, node.apply(host), store))
            .toList();
    List<BridgeMachine> bridges =
        roles.bridges().stream()
            .map(host -> new BridgeMachine(scope, node.apply(host), streams, controllers, log))
            .toList();
    TrafficCheck traffic = new TrafficCheck(scope, log);
    PhysicalNetwork physical = new PhysicalNetwork(scope, traffic, bridges);
    Guests guests = new Guests(scope, log, traffic, bridges, physical.outside);
    ApiCalls api = new ApiCalls(scope, log, controllers);
    GatewayCheck gateways = new GatewayCheck(scope, log, store, bridges, physical, faults);
    return new Site(
        scope, log, store, controllers, bridges, api, traffic, physical, guests, gateways);
  }
}
