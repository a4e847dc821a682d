package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.fault.Change;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.machines.Founding;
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
import org.jspecify.annotations.Nullable;

/**
 * Lets an empty machine take the place of a dead one while the others serve. The dead one's members
 * have made promises that nobody knows, so they leave their groups first; the new ones then learn
 * the log, and vote only after that. Each step may be repeated.
 */
public final class MachineReplacement {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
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
    boolean lacksRoles = groups().stream().anyMatch(group -> !lacking(group).isEmpty());
    if (lacksRoles) {
      change(group -> new Change.Steps(List.of(), List.of(), nonMembers(group)));
      change(this::asInTheFile);
    }
    return isEmpty || lacksRoles;
  }

  private void begin() {
    MachineRequest.Origin.Answer origin = origin(joined.self());
    Founding founding = origin.founding();
    if (founding == null) {
      throw new TopologyException(
          joined.self() + " has no files of the fabric; run this on a machine that serves");
    }
    groups().forEach(this::leader); // Without a quorum, nothing is asked for.
    change(group -> new Change.Steps(own(group), List.of(), List.of()));
    var _ =
        joined.request(
            machine,
            new MachineRequest.Succeed(founding, origin.requestId(), succession()),
            ControlSocket.Done.class);
    logger.accept(machine + " builds its part");
    Wait.until(TIMEOUT, machine + " does not build its part; see its log", this::isBuilt);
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

  /** Each replacement of a member has changed its group, so the versions give the generation. */
  private Succession succession() {
    long generation = 0;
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

  /** The machine's switches that the fabric file gives a role in the group. */
  private List<String> own(PaxosGroup group) {
    return group.members().stream()
        .filter(joined.machines().named(machine).runs()::contains)
        .filter(each -> group.initial().isMember(group.node(each)))
        .toList();
  }

  private List<String> nonMembers(PaxosGroup group) {
    Configuration now = leader(group).newest();
    return own(group).stream().filter(each -> !now.isMember(group.node(each))).toList();
  }

  /** Those of them that have less than that role. */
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

  /** Gives them their roles and, unless other members are missing, the group its quorums. */
  private Change asInTheFile(PaxosGroup group) {
    Configuration now = leader(group).newest();
    Configuration wanted = group.initial();
    List<String> acceptors = new ArrayList<>();
    List<String> learners = new ArrayList<>();
    for (String each : group.members()) {
      Configuration source = own(group).contains(each) ? wanted : now;
      if (source.isAcceptor(group.node(each))) {
        acceptors.add(each);
      }
      if (source.isLearner(group.node(each))) {
        learners.add(each);
      }
    }
    return acceptors.size() == wanted.acceptors().size()
        ? new Change.Whole(
            acceptors, learners, wanted.quorums().phase1(), wanted.quorums().phase2())
        : new Change.Whole(acceptors, learners, Change.DEFAULT, Change.DEFAULT);
  }

  /** Makes a change in each group, and waits until it is in force. */
  private void change(Function<PaxosGroup, Change> changes) {
    groups()
        .forEach(group -> operators.want(new Fault.Reconfigure(group.id(), changes.apply(group))));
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
