package io.quorate.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.operate.Rollout;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.switchcontrol.FlowReconciler;
import io.quorate.fabric.switchcontrol.FlowUpdate;
import io.quorate.fabric.time.EventTarget;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives one {@link FlowReconciler} for each switch, and simulates the control network between
 * them: news takes a fixed time, and a switch updates its own tables at once. The network is out of
 * band, so link faults do not cut it.
 */
final class ControlPlane implements SwitchControl {

  /** From a change of carrier until the reconcilers know of it. */
  static final long REROUTE_NS = 20_000_000;

  /** From a new configuration until the reconcilers know of it. */
  static final long RECONFIGURE_NS = 5_000_000;

  /** From the loss of a switch's flows until the reconcilers know of it. */
  static final long REPAIR_NS = 50_000_000;

  /** From a leader's reconciler to another switch. */
  static final long REDIRECT_NS = 2_000_000;

  private final Simulator simulator;
  private final Fabric fabric;
  private final FlowBook book;
  private final Map<String, Agent> agents = new LinkedHashMap<>();
  private final List<Cable> switchCables = new ArrayList<>();

  /** By service index, the progress of its group's reconfigurations. */
  private final List<Rollout> rollouts = new ArrayList<>();

  /** What the reconcilers were told last. */
  private List<Participants> participants;

  private final Set<String> linksDown = new LinkedHashSet<>();
  private boolean rerouting;
  private boolean reconfiguring;

  ControlPlane(Simulator simulator, Fabric fabric) {
    this.simulator = simulator;
    this.fabric = fabric;
    this.book = new FlowBook(fabric).withoutOtherApps();
    this.participants = book.initial();
    fabric.services().forEach(each -> rollouts.add(new Rollout(each.group())));
  }

  /** Gives standby members the flows of the others, for good. Call before {@link #manage}. */
  void includeStandby() {
    participants =
        fabric.services().stream()
            .map(each -> new Participants(each.group().members(), each.group().members()))
            .toList();
  }

  @Override
  public void manage(SwitchNode node) {
    agents.put(node.name(), new Agent(node));
  }

  /** Call after {@link #manage}. */
  void watch(Cable cable) {
    if (agents.containsKey(cable.link().a()) && agents.containsKey(cable.link().b())) {
      switchCables.add(cable);
    }
  }

  private Agent agent(String switchName) {
    return Objects.requireNonNull(agents.get(switchName), switchName);
  }

  @Override
  public void installAll() {
    agents.values().forEach(Agent::reconcile);
  }

  /** The switch's replica trusts this node. Must not be called while its pipeline runs. */
  void leaderChanged(SwitchNode node, int serviceIndex, int leader, int round) {
    Agent agent = agent(node.name());
    agent.reconciler.leaderChanged(serviceIndex, leader, round);
    agent.reconcile();
  }

  /** A replica knows a configuration, or has it in force. */
  void configured(int node, int serviceIndex, Configuration configuration, boolean inForce) {
    boolean changed = rollouts.get(serviceIndex).told(node, configuration, inForce);
    if (changed && !reconfiguring) {
      reconfiguring = true;
      after(RECONFIGURE_NS, this::announceParticipants);
    }
  }

  boolean pointsTo(int serviceIndex, int node) {
    List<String> edges = book.plans().get(serviceIndex).edges();
    return Stream.concat(participants.get(serviceIndex).members().stream(), edges.stream())
        .allMatch(each -> agent(each).tables.pointsTo(serviceIndex, node));
  }

  boolean isChanging(int serviceIndex) {
    return rollouts.get(serviceIndex).isUnderWay();
  }

  Set<String> linksDown() {
    return new LinkedHashSet<>(linksDown);
  }

  private void announceParticipants() {
    reconfiguring = false;
    participants = rollouts.stream().map(Rollout::participants).toList();
    for (Agent agent : agents.values()) {
      agent.reconciler.participantsChanged(participants);
      agent.reconcile();
    }
  }

  @Override
  public void portChanged(SwitchNode node, int port, boolean up) {
    if (!rerouting) {
      rerouting = true;
      after(REROUTE_NS, this::announceLinks);
    }
  }

  private boolean isLive(Lane lane) {
    return agent(lane.from().name()).node.isLive(lane.fromPort());
  }

  private void announceLinks() {
    rerouting = false;
    linksDown.clear();
    switchCables.stream()
        .filter(cable -> !isLive(cable.forth()) || !isLive(cable.back()))
        .forEach(cable -> linksDown.add(cable.link().name()));
    for (Agent agent : agents.values()) {
      agent.reconciler.linksChanged(linksDown);
      agent.reconcile();
    }
  }

  @Override
  public void wiped(SwitchNode node) {
    agent(node.name()).tables.lost();
    after(REPAIR_NS, this::doubtAll);
  }

  /** Every process is connected to every switch, so a leader learns that it has lost a claim. */
  private void doubtAll() {
    agents.values().forEach(Agent::doubt);
  }

  @Override
  public void restarted(SwitchNode node) {
    Agent agent = agent(node.name());
    if (agent.cuts > 0) {
      node.pipeline().clear();
    }
    agent.tables.lost();
    agent.reconciler = newReconciler(node);
    agent.reconcile();
    after(REPAIR_NS, this::doubtAll);
  }

  private FlowReconciler newReconciler(SwitchNode node) {
    FlowReconciler reconciler = new FlowReconciler(book, node.name(), participants);
    reconciler.linksChanged(linksDown);
    return reconciler;
  }

  @Override
  public void resumed(SwitchNode node) {
    agent(node.name()).doubt();
  }

  @Override
  public void cut(SwitchNode node, boolean on) {
    Agent agent = agent(node.name());
    agent.cuts += on ? 1 : -1;
    if (agent.cuts == 0) {
      after(agent.tables.areLost() ? REPAIR_NS : 0, this::doubtAll);
    }
  }

  @Override
  public void delay(SwitchNode node, long changeNs) {
    throw new IllegalArgumentException("controller-delay needs a fabric with a pipeline");
  }

  private void after(long delayNs, Runnable action) {
    simulator.at(simulator.nowNs() + delayNs, action);
  }

  /** The part of a switch's process that maintains flows. It runs only while its switch does. */
  private final class Agent implements EventTarget {
    private final SwitchNode node;
    private final SimulatedTables tables;
    private FlowReconciler reconciler;

    /** The number of faults that cut the switch off the control network. */
    private int cuts;

    private long timerNs = -1;

    Agent(SwitchNode node) {
      this.node = node;
      this.tables = new SimulatedTables(simulator, book, node);
      this.reconciler = newReconciler(node);
    }

    void doubt() {
      reconciler.tablesInDoubt();
      reconcile();
    }

    void reconcile() {
      if (!node.isRunning()) {
        return;
      }
      long nowNs = simulator.nowNs();
      for (FlowUpdate next = reconciler.next(nowNs); next != null; next = reconciler.next(nowNs)) {
        switch (next) {
          case FlowUpdate.Check check when cuts == 0 -> tables.check(check);
          case FlowUpdate.Check _ -> {}
          case FlowUpdate.Redirect redirect ->
              send(redirect.switchName(), to -> to.redirect(redirect));
          case FlowUpdate.Release(String name, int serviceIndex, int owner) ->
              send(name, to -> to.release(serviceIndex, owner));
        }
      }
      if (timerNs != reconciler.dueNs()) {
        timerNs = reconciler.dueNs();
        simulator.at(timerNs, this, 0, null);
      }
    }

    /** A timer that was superseded finds nothing due. */
    @Override
    public void act(long code, @Nullable Object payload) {
      reconcile();
    }

    private void send(String switchName, Consumer<SimulatedTables> change) {
      Agent target = agent(switchName);
      if (switchName.equals(node.name())) {
        target.accept(change);
      } else {
        after(REDIRECT_NS, () -> target.accept(change));
      }
    }

    /** A paused switch accepts a change, as a live one does whose process is stopped. */
    private void accept(Consumer<SimulatedTables> change) {
      if (cuts == 0 && !node.isDown()) {
        change.accept(tables);
      }
    }
  }
}
