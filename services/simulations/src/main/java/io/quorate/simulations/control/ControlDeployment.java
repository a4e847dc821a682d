package io.quorate.simulations.control;

import static java.util.Objects.requireNonNull;

import io.quorate.check.history.Call;
import io.quorate.check.model.Model;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Figure;
import io.quorate.node.Group;
import io.quorate.node.Stamp;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.sim.SwitchFaults;
import io.quorate.sim.nodes.ClusterContext;
import io.quorate.sim.nodes.NodeProgram;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.store.machine.StoreMachine;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run: everything around the nodes of the store, whose cluster the simulator has already. */
final class ControlDeployment implements NodeProgram {
  private final MachineRoles roles;
  private final FaultSchedule faults;
  private final long durationNs;
  private @Nullable Site site;
  private @Nullable HealingCheck recovery;

  ControlDeployment(MachineRoles roles, FaultSchedule faults, long durationNs) {
    this.faults = faults;
    this.roles = roles;
    this.durationNs = durationNs;
  }

  private Site site() {
    return requireNonNull(site);
  }

  long digest() {
    return site().scope().digest();
  }

  Map<Figure, Long> figures() {
    return site().scope().figures();
  }

  @Override
  public Map<String, SwitchFaults> faultTargets() {
    Map<String, SwitchFaults> targets = new LinkedHashMap<>();
    site().controllers().forEach(each -> targets.put(each.name, each));
    site().bridges().forEach(each -> targets.put(each.name, each));
    return targets;
  }

  @Override
  public void begin(ClusterContext context) {
    site =
        Site.of(
            context, roles, new GatewayFaults(context.description(), roles, faults, durationNs));
    site().controllers().forEach(ControllerMachine::restart);
    site().bridges().forEach(BridgeMachine::start);
    new Administrator(site().scope(), site().log(), site().api(), durationNs).administer();
    site().guests().start(durationNs);
    site().gateways().start();
  }

  @Override
  public Server start(int id, StateMachine machine, Group group, SimulatedLoop loop) {
    return site().store().started(id, (StoreMachine) machine, group, loop);
  }

  @Override
  public void applied(byte[] command, Stamp stamp, byte[] result) {
    site().store().applied(command, stamp);
  }

  /** First called when the store has recovered. */
  @Override
  public Optional<String> unfinished() {
    if (recovery == null) {
      recovery = new HealingCheck(site());
    }
    return recovery.isOver() ? Optional.empty() : Optional.of("a controller did not answer");
  }

  @Override
  public Model<?> model() {
    return new Unchecked();
  }

  /** The operator's requests only make the store compact; its answers are nothing to check. */
  private record Unchecked() implements Model<Integer> {
    @Override
    public String name() {
      return "operator";
    }

    @Override
    public Integer init() {
      return 0;
    }

    @Override
    public Integer step(Integer state, Call call) {
      return state;
    }
  }
}
