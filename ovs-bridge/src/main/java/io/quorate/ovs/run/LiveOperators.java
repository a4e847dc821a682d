package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.GroupRoles;
import io.quorate.fabric.operate.Operator;
import io.quorate.fabric.operate.Rollout;
import io.quorate.fabric.plan.Participants;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Drives the membership changes of a live run and publishes the resulting participants. */
public final class LiveOperators {

  /** How operators reach the switch processes. */
  public interface Switches {
    /** Returns null if the process is down, stopped or still starting. */
    <A extends Record> @Nullable A send(
        String switchName, SwitchRequest request, Class<A> answerType);

    /** Makes the flows of all switches follow these participants. */
    void publish(List<Participants> participants);
  }

  private final Fabric fabric;
  private final Switches switches;
  private final Consumer<String> logger;
  private final List<GroupOperator> groups = new ArrayList<>();
  private List<Participants> participants;

  public LiveOperators(Fabric fabric, Switches switches, Consumer<String> logger) {
    this.fabric = fabric;
    this.switches = switches;
    this.logger = logger;
    fabric.perService().forEach(serviceFabric -> groups.add(new GroupOperator(serviceFabric)));
    this.participants = participants();
  }

  private List<Participants> participants() {
    return groups.stream().map(each -> each.rollout.participants()).toList();
  }

  public void want(Fault.Reconfigure wish) {
    groups.stream()
        .filter(each -> each.group.id() == wish.group())
        .forEach(each -> each.operator.want(wish.change()));
  }

  /** Requested changes that are neither in force nor rejected. */
  public List<String> pending() {
    return groups.stream().flatMap(each -> each.operator.pending().stream()).toList();
  }

  public boolean anyWasImpossible() {
    return groups.stream().anyMatch(each -> each.impossible > 0);
  }

  /** Polls the members and retries pending changes; call it periodically. */
  public void goOn() {
    if (groups.stream().noneMatch(GroupOperator::isBusy)) {
      return;
    }
    List<ProcessStatus> statuses = statuses(fabric.switches().stream().map(Switch::name).toList());
    for (int serviceIndex = 0; serviceIndex < groups.size(); serviceIndex++) {
      groups.get(serviceIndex).see(members(statuses, serviceIndex));
    }
    List<Participants> now = participants();
    if (!now.equals(participants)) {
      participants = now;
      switches.publish(now);
    }
    groups.forEach(GroupOperator::ask);
  }

  private List<ProcessStatus> statuses(List<String> names) {
    return names.stream()
        .map(each -> switches.send(each, new SwitchRequest.Status(), ProcessStatus.class))
        .filter(Objects::nonNull)
        .toList();
  }

  /**
   * Asks the members of a Paxos group for their current roles, such as leader. A member that does
   * not answer gets no role.
   */
  public GroupRoles roles(PaxosGroup group) {
    int serviceIndex = groups.stream().map(each -> each.group.id()).toList().indexOf(group.id());
    List<InstanceStatus> running =
        statuses(group.members()).stream()
            .map(each -> each.instance(serviceIndex))
            .filter(each ->
                each.configuration() != null && each.refused().isEmpty() && !each.diskFull())
            .toList();
    Configuration inForce =
        running.stream()
            .map(InstanceStatus::inForce)
            .max(Comparator.comparingLong(Configuration::version))
            .orElse(group.initial());
    Map<Integer, Integer> trusted = new TreeMap<>();
    for (InstanceStatus each : running) {
      if (inForce.acceptors().contains(each.node())) {
        trusted.put(each.node(), each.trusts() == each.node() && !each.leads() ? 0 : each.trusts());
      }
    }
    return GroupRoles.reported(group, trusted, inForce.quorums().phase2());
  }

  private List<MemberView> members(List<ProcessStatus> statuses, int serviceIndex) {
    return statuses.stream()
        .map(each -> new MemberView(switches, each.switchName(), each.instance(serviceIndex)))
        .filter(each -> each.status().node() > 0)
        .toList();
  }

  /** True if the node plays a role in the newest configuration of the group. */
  boolean isMember(int serviceIndex, int node) {
    return groups.get(serviceIndex).newest.isMember(node);
  }

  /** Service hosts whose switches are not learners now. */
  List<String> hostsNotServed(int serviceIndex) {
    return groups.get(serviceIndex).hostsNotServed();
  }

  /** Counts the requested changes by outcome; empty if there were none. */
  String summary() {
    int inForce = groups.stream().mapToInt(each -> each.fulfilled).sum();
    int impossible = groups.stream().mapToInt(each -> each.impossible).sum();
    int pending = pending().size();
    return inForce + impossible + pending == 0
        ? ""
        : "%s in force, %s impossible, %s not settled".formatted(inForce, impossible, pending);
  }

  private final class GroupOperator {
    private final Fabric serviceFabric;
    private final PaxosGroup group;
    private final Operator operator;
    private final Rollout rollout;
    private Configuration newest;
    private @Nullable MemberView leader;
    private int fulfilled;
    private int impossible;

    GroupOperator(Fabric serviceFabric) {
      this.serviceFabric = serviceFabric;
      this.group = serviceFabric.group();
      this.operator = new Operator(group, this::settled);
      this.rollout = new Rollout(group);
      this.newest = group.initial();
    }

    private void settled(String wish, @Nullable String why) {
      fulfilled += why == null ? 1 : 0;
      impossible += why == null ? 0 : 1;
      logger.accept(why == null ? "in force: " + wish : "impossible: " + wish + ": " + why);
    }

    boolean isBusy() {
      return !operator.pending().isEmpty() || rollout.isUnderWay();
    }

    void see(List<MemberView> members) {
      for (MemberView member : members) {
        InstanceStatus status = member.status();
        rollout.told(status.node(), status.inForce(), true);
        rollout.told(status.node(), status.newest(), member.isInForce());
        newest = status.newest().version() > newest.version() ? status.newest() : newest;
        operator.answered(status.answered(), status.lastRefusal());
      }
      leader =
          members.stream()
              .filter(each -> each.status().leads())
              .max(Comparator.comparingLong(each -> Objects.requireNonNull(each.status().ballot())))
              .orElse(null);
    }

    void ask() {
      operator.goOn(leader);
    }

    List<String> hostsNotServed() {
      return serviceFabric.hosts().stream()
          .filter(serviceFabric::serves)
          .filter(host -> !newest.isLearner(group.node(host.attachedTo())))
          .map(Host::name)
          .toList();
    }
  }
}
