package io.quorate.fabric.sim;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowEntry;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.operate.Rollout;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Maintains the Paxos flow tables. A leader change redirects client flows at once. A link change, a
 * reconfiguration and a wiped table are handled after a delay. The control network is out of band,
 * so link faults do not cut it. Safety does not depend on this class.
 */
final class ControlPlane implements SwitchControl {

  /** From a change of carrier to new forwarding tables. */
  static final long REROUTE_NS = 20_000_000;

  /** From a new configuration to new entries. */
  static final long RECONFIGURE_NS = 5_000_000;

  /** From the loss of a flow table to its repair. */
  static final long REPAIR_NS = 50_000_000;

  /** Cookie mask that takes every bit into account. */
  private static final long EXACTLY = -1;

  private final Simulator simulator;
  private final Fabric fabric;
  private final FlowBook book;
  private final Map<String, SwitchNode> switches = new LinkedHashMap<>();
  private final Map<String, Cable> cables = new LinkedHashMap<>();

  /** By switch, its leader in each group. */
  private final Map<String, List<Integer>> leaders = new LinkedHashMap<>();

  /** Switches that lost their flows and have not got them back. */
  private final Set<String> withoutFlows = new LinkedHashSet<>();

  /** By switch, the number of faults that cut it off from the controller. */
  private final Map<String, Integer> cuts = new LinkedHashMap<>();

  /** By service, how far the changes of its group have come. */
  private final List<Rollout> rollouts = new ArrayList<>();

  /** The participants of each group, as installed. */
  private List<Participants> participants;

  private Routes routes;
  private boolean rerouting;
  private boolean reconfiguring;

  ControlPlane(Simulator simulator, Fabric fabric) {
    this.simulator = simulator;
    this.fabric = fabric;
    this.book = new FlowBook(fabric).withoutOtherApps();
    this.routes = new Routes(fabric, link -> true);
    this.participants = book.initial();
    fabric.services().forEach(each -> rollouts.add(new Rollout(each.group())));
  }

  @Override
  public void manage(SwitchNode node) {
    switches.put(node.name(), node);
  }

  /** Node id of a switch in the Paxos group of a service; 0 if it is not a member. */
  int node(int serviceIndex, String switchName) {
    return book.plans().get(serviceIndex).node(switchName);
  }

  void watch(Cable cable) {
    cables.put(cable.link().name(), cable);
  }

  @Override
  public void installAll() {
    switches.values().forEach(this::install);
  }

  private void install(SwitchNode node) {
    FlowBook.Entries entries = book.all(node.description(), trusted(node), routes, participants);
    withoutFlows.remove(node.name());
    Pipeline pipeline = node.pipeline();
    clearOwnEntries(pipeline);
    for (Meter meter : entries.meters()) {
      pipeline.putMeter(meter, simulator.nowNs());
    }
    for (Group group : entries.groups()) {
      pipeline.putGroup(group);
    }
    for (Flow flow : entries.flows()) {
      pipeline.add(flow, simulator.nowNs());
    }
  }

  private void clearOwnEntries(Pipeline pipeline) {
    if (fabric.pipeline() == null) {
      pipeline.clear();
      return;
    }
    pipeline.entries().stream()
        .map(FlowEntry::flow)
        .filter(flow -> !Controller.isAppEntry(flow))
        .forEach(flow -> pipeline.deleteStrict(flow.table(), flow.match(), flow.priority()));
  }

  private List<Integer> trusted(SwitchNode node) {
    return leaders.computeIfAbsent(
        node.name(), key -> new ArrayList<>(Collections.nCopies(book.plans().size(), 0)));
  }

  /**
   * The switch's replica for a service trusts this node now; not to be called while its pipeline
   * runs. The entries of the other services stay as they are.
   */
  void leaderChanged(SwitchNode node, int serviceIndex, int leader) {
    trusted(node).set(serviceIndex, leader);
    if (reaches(node)) {
      point(node, serviceIndex);
    }
  }

  private void point(SwitchNode node, int serviceIndex) {
    node.pipeline()
        .replace(
            book.plans().get(serviceIndex).leaderCookie(),
            EXACTLY,
            book.towardsLeader(
                node.description(),
                serviceIndex,
                trusted(node).get(serviceIndex),
                participants.get(serviceIndex)),
            simulator.nowNs());
  }

  /** The switch's replica for a service knows a configuration; flows follow later. */
  void configured(int node, int serviceIndex, Configuration configuration, boolean inForce) {
    boolean changed = rollouts.get(serviceIndex).told(node, configuration, inForce);
    if (changed && !reconfiguring) {
      reconfiguring = true;
      simulator.after(RECONFIGURE_NS, this::applyConfigurations, 0, null);
    }
  }

  private void applyConfigurations(long code, @Nullable Object payload) {
    reconfiguring = false;
    participants = rollouts.stream().map(Rollout::participants).toList();
    for (SwitchNode node : switches.values()) {
      if (node.isRunning() && reaches(node) && !withoutFlows.contains(node.name())) {
        updateParticipants(node);
        forward(node);
      }
    }
  }

  /** Updates the entries that depend on the participants; unchanged entries keep their counters. */
  private void updateParticipants(SwitchNode node) {
    List<Flow> fixed = book.fixed(node.description(), participants);
    for (long cookie : List.of(FlowPlan.COOKIE_ADMISSION, FlowPlan.COOKIE_PAXOS)) {
      node.pipeline()
          .replace(
              cookie,
              EXACTLY,
              fixed.stream().filter(flow -> flow.cookie() == cookie).toList(),
              simulator.nowNs());
    }
    for (int serviceIndex = 0; serviceIndex < participants.size(); serviceIndex++) {
      point(node, serviceIndex);
    }
  }

  /** Routes are recomputed after {@link #REROUTE_NS}. */
  @Override
  public void portChanged(SwitchNode node, int port, boolean up) {
    if (!rerouting) {
      rerouting = true;
      simulator.after(REROUTE_NS, this::reroute, 0, null);
    }
  }

  private void reroute(long code, @Nullable Object payload) {
    rerouting = false;
    routes = new Routes(fabric, link -> isUp(link.name()));
    for (SwitchNode node : switches.values()) {
      if (node.isRunning() && reaches(node)) {
        forward(node);
      }
    }
  }

  private boolean isUp(String link) {
    Cable cable = cables.get(link);
    return cable != null && cable.carrier();
  }

  private void forward(SwitchNode node) {
    FlowBook.Entries entries = book.forwarding(node.description(), routes, participants);
    Pipeline pipeline = node.pipeline();
    for (Group group : entries.groups()) {
      pipeline.putGroup(group);
    }
    pipeline.replace(FlowPlan.COOKIE_FORWARDING, EXACTLY, entries.flows(), simulator.nowNs());
  }

  /** The switch lost its flows; they come back after {@link #REPAIR_NS} if it runs then. */
  @Override
  public void wiped(SwitchNode node) {
    withoutFlows.add(node.name());
    simulator.after(
        REPAIR_NS,
        (code, payload) -> {
          if (node.isRunning() && reaches(node) && withoutFlows.contains(node.name())) {
            install(node);
          }
        },
        0,
        null);
  }

  /** The switch starts again after a crash, and is filled as for the first time. */
  @Override
  public void restarted(SwitchNode node) {
    if (reaches(node)) {
      install(node);
    } else {
      node.pipeline().clear();
      withoutFlows.add(node.name());
    }
  }

  @Override
  public void delay(SwitchNode node, long changeNs) {
    throw new IllegalArgumentException("controller-delay needs a fabric with a pipeline");
  }

  private boolean reaches(SwitchNode node) {
    return !cuts.containsKey(node.name());
  }

  @Override
  public void cut(SwitchNode node, boolean on) {
    if (on) {
      cuts.merge(node.name(), 1, Integer::sum);
    } else {
      reachedAgain(node);
    }
  }

  /** Ends one cut; after the last, the switch gets the changes that it missed. */
  private void reachedAgain(SwitchNode node) {
    cuts.computeIfPresent(node.name(), (name, reasons) -> reasons == 1 ? null : reasons - 1);
    if (reaches(node) && withoutFlows.contains(node.name())) {
      wiped(node);
    } else if (node.isRunning()) {
      resumed(node);
    }
  }

  /** The switch goes on after a pause: it gets what it missed, and keeps what it has. */
  @Override
  public void resumed(SwitchNode node) {
    if (!reaches(node)) {
      return;
    }
    if (withoutFlows.contains(node.name())) {
      install(node);
    } else {
      updateParticipants(node);
      forward(node);
    }
  }
}
