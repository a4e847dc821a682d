package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.plan.Participants;
import io.quorate.net.socket.ControlSocket;
import io.quorate.ovs.launch.Succession;
import io.quorate.ovs.machine.JoinedFabric;
import io.quorate.ovs.machine.MachineRequest;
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
 * Lets an empty machine take the place of a dead one while the others serve. The dead one's members
 * have made promises that nobody knows, so they leave their groups first; the new ones then learn
 * the log, and vote only after that. Each step may be repeated.
 */
public final class MachineReplacement {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration LINK_TIMEOUT = Duration.ofMinutes(1);
  private static final long POLL_MS = 100;

  private final JoinedFabric joined;
  private final Fabric fabric;
  private final String machine;
  private final Consumer<String> logger;
  private final LiveOperators operators;

  public MachineReplacement(JoinedFabric joined, String machine, Consumer<String> logger) {
    this.joined = joined;
    this.fabric = joined.fabric();
    this.machine = machine;
    this.logger = logger;
    this.operators = new LiveOperators(fabric, new Answering(), logger);
  }

  /** Returns false if the machine has its files and its votes, so that nothing was changed. */
  public boolean execute() {
    boolean isEmpty = origin(machine).founding() == null;
    if (isEmpty) {
      begin();
    }
    if (groups().stream().allMatch(group -> lacking(group).isEmpty())) {
      if (!isEmpty) {
        requireLogs();
      }
      return isEmpty;
    }
    awaitLinks();
    change(group -> new Change.Steps(List.of(), List.of(), nonMembers(group)));
    change(group -> new Change.Steps(List.of(), lacking(group), List.of()));
    change(this::asInTheFile);
    return true;
  }

  private void begin() {
    MachineRequest.Origin.Answer origin = origin(joined.self());
    Founding founding = origin.founding();
    if (founding == null) {
      throw new TopologyException(
          joined.self() + " has no files of the fabric; run this on a machine that serves");
    }
    // Whatever can refuse the replacement is asked before a group is changed.
    tell(new MachineRequest.CanSucceed(founding));
    var _ = succession(groups().size());
    change(group -> new Change.Steps(switchesOf(group), List.of(), List.of()));
    tell(new MachineRequest.Succeed(founding, origin.requestId(), succession(0)));
    logger.accept(machine + " builds its part");
    Wait.until(TIMEOUT, machine + " does not build its part; see its log", this::isBuilt);
  }

  private void tell(MachineRequest request) {
    var _ = joined.request(machine, request, ControlSocket.Done.class);
  }

  /** A machine may have kept its own files, and have lost those of a member. */
  private void requireLogs() {
    for (PaxosGroup group : groups()) {
      for (String each : own(group)) {
        InstanceStatus status = joined.status(each).instance(groups().indexOf(group));
        if (!status.refused().isEmpty() || status.recovering()) {
          throw new TopologyException(
              "%s is not empty, but %s lacks its state; stop the machine, delete its folder of this fabric, start it, and run this again"
                  .formatted(machine, each));
        }
      }
    }
  }

  /** Only a new fabric probes its tunnels before it is built. */
  private void awaitLinks() {
    List<String> links =
        new Part(joined.machines(), machine)
            .links(fabric).stream().filter(fabric.switchLinks()::contains).map(Link::name).toList();
    Wait.until(
        LINK_TIMEOUT,
        "all links of " + machine + " stay down; open its tunnel port, and run this again",
        () -> links.isEmpty() || !joined.survey().linksDown().containsAll(links));
  }

  private MachineRequest.Origin.Answer origin(String of) {
    return joined
        .request(of, new MachineRequest.Origin(), MachineRequest.Origin.Answer.class)
        .answer();
  }

  private boolean isBuilt() {
    var ping =
        joined.request(machine, new MachineRequest.Ping(0), MachineRequest.Ping.Answer.class);
    return ping.answer().datapath() != null;
  }

  /**
   * Each replacement of a member has changed its group, so the versions give the generation.
   *
   * @param changes how many are still to come
   */
  private Succession succession(int changes) {
    long generation = changes;
    List<Long> sequences = new ArrayList<>();
    for (PaxosGroup group : groups()) {
      MemberView leader = leader(group);
      generation += leader.newest().version();
      var highest = new SwitchRequest.HighestSequence(sequences.size());
      sequences.add(
          joined
              .send(leader.switchName(), highest, SwitchRequest.HighestSequence.Answer.class)
              .sequence());
    }
    if (generation > Succession.GENERATION_MAX) {
      throw new TopologyException(
          "the groups have been changed more than %d times; build the fabric anew"
              .formatted(Succession.GENERATION_MAX));
    }
    return new Succession((int) generation, sequences);
  }

  private List<PaxosGroup> groups() {
    return fabric.services().stream().map(each -> each.group()).toList();
  }

  private List<String> switchesOf(PaxosGroup group) {
    return group.members().stream()
        .filter(joined.machines().named(machine).runs()::contains)
        .toList();
  }

  /** The machine's switches that the fabric file gives a role in the group. */
  private List<String> own(PaxosGroup group) {
    return switchesOf(group).stream()
        .filter(each -> group.initial().isMember(group.node(each)))
        .toList();
  }

  private List<String> nonMembers(PaxosGroup group) {
    Configuration now = leader(group).newest();
    return own(group).stream().filter(each -> !now.isMember(group.node(each))).toList();
  }

  /** Those of them that have no role, or lack their vote. */
  private List<String> lacking(PaxosGroup group) {
    Configuration now = leader(group).newest();
    Configuration wanted = group.initial();
    return own(group).stream()
        .filter(
            each ->
                !now.isMember(group.node(each))
                    || (wanted.isAcceptor(group.node(each)) && !now.isAcceptor(group.node(each))))
        .toList();
  }

  /** The file's roles and quorums, if the group has the file's members and acceptors again. */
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
            () -> {
              operators.goOn();
              Wait.sleep(POLL_MS);
              return operators.pending().isEmpty();
            });
    if (!isSettled || operators.anyWasImpossible()) {
      throw new TopologyException(
          "the group was not changed; see `quorate live status`, and run this command again");
    }
  }

  private MemberView leader(PaxosGroup group) {
    int serviceIndex = groups().indexOf(group);
    List<MemberView> leaders = new ArrayList<>();
    Wait.until(
        "nobody leads, so no machine can be replaced; a majority must be up",
        () -> {
          for (ProcessStatus each : joined.answering().values()) {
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
        return joined.send(switchName, request, answerType);
      } catch (TopologyException silent) {
        return null;
      }
    }

    /** The flows stay as they are, since the same switches take part in the end. */
    @Override
    public void publish(List<Participants> participants) {}
  }
}
