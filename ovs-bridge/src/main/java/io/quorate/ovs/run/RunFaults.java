package io.quorate.ovs.run;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.LivePlayer;
import io.quorate.fabric.fault.RoleResolver;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Plays a run's fault schedule, and hands each fault to the part that can inject it. */
public final class RunFaults {
  private final SwitchFaultInjector switches;
  private final HostFaultInjector hosts;
  private final ControllerProcess controller;
  private final BiConsumer<Fault, Boolean> links;
  private final LiveOperators operators;
  private final FaultPlayer player;
  private final GroupProgress progress;

  /** {@code links} begins (true) and ends (false) the faults of links. */
  public RunFaults(
      Deployment live,
      FabricProcesses processes,
      long seed,
      BiConsumer<Fault, Boolean> links,
      Consumer<String> logger) {
    this.switches = new SwitchFaultInjector(live, processes, seed);
    this.hosts = new HostFaultInjector(live.runDirectory(), logger);
    this.controller = new ControllerProcess(live);
    this.links = links;
    this.operators = new LiveOperators(live.fabric(), switches, logger);
    this.player =
        new FaultPlayer(
            new RoleResolver(live.fabric(), seed, operators::roles), this::inject, logger);
    this.progress = new GroupProgress(processes, operators);
    for (ServicePort each : ServicePort.here(live)) {
      var _ = new ServerRequest.BeginRun(each.host().name()).send(live.runDirectory());
    }
  }

  public void inject(Fault fault, boolean begins) {
    switch (LivePlayer.of(fault)) {
      case OPERATOR -> operators.want((Fault.Reconfigure) fault);
      case SERVERS -> hosts.apply((Fault.OfHost) fault, begins);
      case SWITCHES -> {
        controller.inject(fault, begins);
        switches.apply(fault, begins);
      }
      case LINKS -> links.accept(fault, begins);
      case NOBODY -> throw new IllegalArgumentException("nobody plays " + fault.describe());
    }
  }

  /** A load during which these faults are played; see its constructor. */
  LiveLoad load(LiveScenario scenario, Supplier<String> obstacle) {
    return new LiveLoad(scenario, player, operators, progress, obstacle);
  }

  public SwitchFaultInjector switches() {
    return switches;
  }

  public FaultPlayer player() {
    return player;
  }

  LiveOperators operators() {
    return operators;
  }

  ControllerProcess controller() {
    return controller;
  }

  /** Follows the membership changes that the schedule makes. */
  GroupProgress progress() {
    return progress;
  }
}
