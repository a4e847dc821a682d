package io.quorate.operations.members;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.plan.Participants;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.run.LiveOperators;
import io.quorate.ovs.run.MemberView;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import io.quorate.paxos.Configuration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Reconfigures the Paxos groups to bring back members that have lost their logs. Such a member has
 * forgotten its Paxos promises, so it is first removed from its groups. The member then learns the
 * log, and only afterwards votes again.
 */
final class MemberReturn {
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final long POLL_MS = 100;

  private final SwitchProcesses processes;
  private final Fabric fabric;
  private final List<String> switches;
  private final LiveOperators operators;

  MemberReturn(SwitchProcesses processes, List<String> switches, Consumer<String> logger) {
    this.processes = processes;
    this.fabric = processes.fabric();
    this.switches = switches;
    this.operators = new LiveOperators(fabric, new Answering(), logger);
  }

  void leave() {
    change(group -> new Change.Steps(switchesOf(group), List.of(), List.of()));
  }

  /**
   * True if the switches under repair are members of their Paxos groups again, and vote wherever
   * the fabric file makes them acceptors.
   */
  boolean haveRoles() {
    return groups().stream().allMatch(group -> lacking(group).isEmpty());
  }

  void rejoin() {
    change(group -> new Change.Steps(List.of(), List.of(), nonMembers(group)));
    change(group -> new Change.Steps(List.of(), lacking(group), List.of()));
    change(this::asInTheFile);
  }

  List<PaxosGroup> groups() {
    return fabric.services().stream().map(each -> each.group()).toList();
  }

  private List<String> switchesOf(PaxosGroup group) {
    return group.members().stream().filter(switches::contains).toList();
  }

  /**
   * Returns those switches under repair that the fabric file lists as members of this Paxos group.
   */
  List<String> own(PaxosGroup group) {
    return switchesOf(group).stream()
        .filter(each -> group.initial().isMember(group.node(each)))
        .toList();
  }

  private List<String> nonMembers(PaxosGroup group) {
    Configuration now = leader(group).newest();
    return own(group).stream().filter(each -> !now.isMember(group.node(each))).toList();
  }

  /**
   * Returns the switches under repair that have not yet rejoined the Paxos group, or that should be
   * acceptors and do not vote yet.
   */
  private List<String> lacking(PaxosGroup group) {
    Configuration now = leader(group).newest();
    Configuration wanted = group.initial();
    return own(group).stream()
        .filter(each ->
            !now.isMember(group.node(each))
                || (wanted.isAcceptor(group.node(each)) && !now.isAcceptor(group.node(each))))
        .toList();
  }

  /**
   * Returns the reconfiguration that gives a Paxos group the roles and quorum sizes from the fabric
   * file. The result changes nothing while the group's members or acceptors differ from the file's.
   */
  private Change asInTheFile(PaxosGroup group) {
    Configuration now = leader(group).newest();
    Configuration wanted = group.initial();
    if (!names(group, now::isMember).equals(names(group, wanted::isMember))
        || !now.acceptors().equals(wanted.acceptors())) {
      return new Change.Steps(List.of(), List.of(), List.of());
    }
    return new Change.Whole(
        names(group, wanted::isAcceptor),
        names(group, wanted::isLearner),
        wanted.quorums().phase1(),
        wanted.quorums().phase2());
  }

  private static List<String> names(PaxosGroup group, IntPredicate hasRole) {
    return group.members().stream().filter(each -> hasRole.test(group.node(each))).toList();
  }

  /** Makes a change in each group, and waits until it is in force. */
  private void change(Function<PaxosGroup, Change> changes) {
    for (PaxosGroup group : groups()) {
      Change change = changes.apply(group);
      MemberView leader = leader(group);
      Configuration now = leader.newest();
      if (!leader.isInForce() || !change.next(now, group).equals(now)) {
        operators.want(new Fault.Reconfigure(group.id(), change));
      }
    }
    boolean isSettled =
        Wait.atMost(
            TIMEOUT,
            "the change of the group",
            () -> {
              operators.goOn();
              Wait.sleep(POLL_MS);
              return operators.pending().isEmpty();
            });
    if (!isSettled || operators.anyWasImpossible()) {
      throw new OperationFailure(
          "the group was not changed; see `quorate live status`, and run this command again");
    }
  }

  MemberView leader(PaxosGroup group) {
    int serviceIndex = groups().indexOf(group);
    List<MemberView> leaders = new ArrayList<>();
    Wait.until(
        "nobody leads, so nothing can be replaced; a majority must be up",
        () -> {
          for (ProcessStatus each : processes.answering().values()) {
            InstanceStatus status = each.instance(serviceIndex);
            if (status.leads()) {
              leaders.add(new MemberView(new Answering(), each.switchName(), status));
            }
          }
          return !leaders.isEmpty();
        });
    return leaders.stream()
        .max(Comparator.comparingLong(each -> Objects.requireNonNull(each.status().ballot())))
        .orElseThrow();
  }

  private final class Answering implements LiveOperators.Switches {
    @Override
    public <A extends Record> @Nullable A send(
        String switchName, SwitchRequest request, Class<A> answerType) {
      try {
        return processes.send(switchName, request, answerType);
      } catch (TopologyException silent) {
        return null;
      }
    }

    /** The flows stay as they are, since the same switches take part in the end. */
    @Override
    public void publish(List<Participants> participants) {}
  }
}
