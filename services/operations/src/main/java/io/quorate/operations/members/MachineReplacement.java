package io.quorate.operations.members;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.Succession;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.ovs.run.MemberView;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Replaces a dead machine of a fabric with a new machine that has no data, while the other machines
 * keep serving clients. An interrupted replacement can safely be run again.
 */
public final class MachineReplacement {

  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration LINK_TIMEOUT = Duration.ofMinutes(1);

  private final JoinedFabric joined;
  private final Fabric fabric;
  private final String machine;
  private final Consumer<String> logger;
  private final MemberReturn members;

  public MachineReplacement(JoinedFabric joined, String machine, Consumer<String> logger) {
    this.joined = joined;
    this.fabric = joined.fabric();
    this.machine = machine;
    this.logger = logger;
    this.members = new MemberReturn(joined, joined.machines().named(machine).runs(), logger);
  }

  /** Returns false if the machine has its files and its votes, so that nothing was changed. */
  public boolean execute() {
    boolean isEmpty = origin(machine).founding() == null;
    if (isEmpty) {
      begin();
    }
    if (members.haveRoles()) {
      if (!isEmpty) {
        requireLogs();
      }
      return isEmpty;
    }
    awaitLinks();
    members.rejoin();
    return true;
  }

  private void begin() {
    MachineRequest.Origin.Answer origin = origin(joined.self());
    Founding founding = origin.founding();
    if (founding == null) {
      throw new OperationFailure(
          joined.self() + " has no files of the fabric; run this on a machine that serves");
    }
    // Whatever can refuse the replacement is asked before a group is changed.
    tell(new MachineRequest.CanSucceed(founding));
    var _ = succession(members.groups().size());
    members.leave();
    tell(new MachineRequest.Succeed(founding, origin.requestId(), succession(0)));
    logger.accept(machine + " builds its part");
    Wait.until(TIMEOUT, machine + " does not build its part; see its log", this::isBuilt);
  }

  private void tell(MachineRequest request) {
    var _ = joined.request(machine, request, ControlSocket.Done.class);
  }

  /** A machine may have kept its own files, and have lost those of a member. */
  private void requireLogs() {
    for (PaxosGroup group : members.groups()) {
      for (String each : members.own(group)) {
        InstanceStatus status = joined.status(each).instance(members.groups().indexOf(group));
        if (status.lacksLog()) {
          throw new OperationFailure(
              "%s is not empty, but %s lacks its state; stop the machine, move its folder of this fabric away, start it, and run this again"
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
    for (PaxosGroup group : members.groups()) {
      MemberView leader = members.leader(group);
      generation += leader.newest().version();
      var highest = new SwitchRequest.HighestSequence(sequences.size());
      sequences.add(
          joined
              .send(leader.switchName(), highest, SwitchRequest.HighestSequence.Answer.class)
              .sequence());
    }
    if (generation > Succession.GENERATION_MAX) {
      throw new OperationFailure(
          "the groups have been changed more than %s times; build the fabric anew"
              .formatted(Succession.GENERATION_MAX));
    }
    return new Succession((int) generation, sequences);
  }
}
