package io.quorate.fabric;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.ReplicaConfig;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * One Paxos group.
 *
 * @param id group id on the wire, 0..65535
 * @param members switches that run a replica, including standby members; a member's node id is its
 *     position in this list, from 1
 * @param leader the member that leads at first boot, without phase 1
 * @param tickNs length of a tick of the replicas' logical clock
 * @param heartbeatTicks ticks between two heartbeats of the leader
 * @param electionTicksMin minimum ticks without a heartbeat before a replica becomes a candidate
 * @param electionTicksMax the maximum; the timeout is drawn again each time
 * @param retransmitTicks ticks after which an unanswered message is sent again
 * @param windowSlots slots that a replica holds in memory
 * @param quorums how many of the initial acceptors must answer in each phase
 * @param backup the member that becomes a candidate first when the leader stops responding; empty
 *     for none
 * @param handBackTicks ticks for which {@code leader} must have followed steadily before the
 *     interim leader hands over to it; 0 for never
 * @param limits the replicas' resource limits
 * @param reads how clients' reads are answered
 * @param durability what a member still knows after a crash
 * @param disk of each member, if they are durable
 * @param roles of members that do not vote and learn from the start
 * @param protocol what the members run
 */
public record PaxosGroup(
    int id,
    List<String> members,
    String leader,
    long tickNs,
    int heartbeatTicks,
    int electionTicksMin,
    int electionTicksMax,
    int retransmitTicks,
    int windowSlots,
    Quorums quorums,
    String backup,
    int handBackTicks,
    GroupLimits limits,
    Reads reads,
    Durability durability,
    DiskModel disk,
    Roles roles,
    GroupProtocol protocol) {

  /**
   * All of it, in order. {@link Fabric#builder} has named settings and defaults.
   *
   * @throws IllegalArgumentException if a value would be invalid in a fabric file, in one line that
   *     names it
   */
  public PaxosGroup {
    members = List.copyOf(members);
    Checks.within("id of a Paxos group", id, 0, ReplicaConfig.ID_MAX);
    if (members.stream().distinct().count() != members.size()) {
      throw new IllegalArgumentException(
          "members of a Paxos group: a name is listed twice in " + members);
    }
    List<String> voters = members.stream().filter(roles::isAcceptor).toList();
    Checks.known("leader of a Paxos group", leader, voters);
    if (!backup.isEmpty()) {
      Checks.known("backup of a Paxos group", backup, voters);
    }
    for (String learner : roles.learners()) {
      Checks.known("learner of a Paxos group", learner, members);
    }
    for (String standby : roles.standby()) {
      Checks.known("standby of a Paxos group", standby, members);
    }
    if (quorums.members() != voters.size()) {
      throw new IllegalArgumentException(
          "the quorums are for a group of %s, but the number of acceptors is %s"
              .formatted(quorums.members(), voters.size()));
    }
    Checks.within("nanoseconds in a tick", tickNs, 1, Long.MAX_VALUE);
    Checks.within("ticks between heartbeats", heartbeatTicks, 1, Integer.MAX_VALUE);
    Checks.within(
        "minimum ticks before an election",
        electionTicksMin,
        heartbeatTicks + 1L,
        electionTicksMax);
    Checks.within("ticks before a retransmission", retransmitTicks, 1, Integer.MAX_VALUE);
    Checks.within("slots of a window", windowSlots, 1, Limits.WINDOW_SLOTS_MOST);
    Checks.within("ticks before leadership is handed back", handBackTicks, 0, Integer.MAX_VALUE);
  }

  /** Node id of a switch; 0 if it is not a member. */
  public int node(String member) {
    return members.indexOf(member) + 1;
  }

  /** Node ids of switches, all of them members, ascending. */
  public List<Integer> nodes(List<String> names) {
    return names.stream().map(this::node).distinct().sorted().toList();
  }

  public List<String> names(List<Integer> nodes) {
    return nodes.stream().map(node -> members.get(node - 1)).toList();
  }

  /** The initial acceptors. */
  public List<String> acceptors() {
    return members.stream().filter(roles::isAcceptor).toList();
  }

  /** The group's first configuration. */
  public Configuration initial() {
    List<String> learners =
        members.stream().filter(member -> !roles.standby().contains(member)).toList();
    return new Configuration(0, nodes(acceptors()), nodes(learners), quorums);
  }

  /** True if there are members that could be given a vote. */
  public boolean hasReserve() {
    return !roles.equals(Roles.ALL);
  }

  /**
   * A copy with fewer members, which must include the leader. If voters are removed, quorums become
   * majorities.
   */
  public PaxosGroup keeping(Predicate<String> stays) {
    Roles kept = roles.keeping(stays);
    List<String> left = members.stream().filter(stays).toList();
    int votes = (int) left.stream().filter(kept::isAcceptor).count();
    return new PaxosGroup(
        id,
        left,
        leader,
        tickNs,
        heartbeatTicks,
        electionTicksMin,
        electionTicksMax,
        retransmitTicks,
        windowSlots,
        votes == quorums.members() ? quorums : Quorums.majority(votes),
        stays.test(backup) ? backup : "",
        handBackTicks,
        limits,
        reads,
        durability,
        disk,
        kept,
        protocol);
  }

  /** A copy with another backup and disk model. */
  public PaxosGroup with(String otherBackup, DiskModel otherDisk) {
    return new PaxosGroup(
        id,
        members,
        leader,
        tickNs,
        heartbeatTicks,
        electionTicksMin,
        electionTicksMax,
        retransmitTicks,
        windowSlots,
        quorums,
        otherBackup,
        handBackTicks,
        limits,
        reads,
        durability,
        otherDisk,
        roles,
        protocol);
  }

  /** The same group, with each member at another place. */
  PaxosGroup moved(UnaryOperator<String> place) {
    return new PaxosGroup(
        id,
        members.stream().map(place).toList(),
        place.apply(leader),
        tickNs,
        heartbeatTicks,
        electionTicksMin,
        electionTicksMax,
        retransmitTicks,
        windowSlots,
        quorums,
        backup.isEmpty() ? "" : place.apply(backup),
        handBackTicks,
        limits,
        reads,
        durability,
        disk,
        new Roles(
            roles.learners().stream().map(place).toList(),
            roles.standby().stream().map(place).toList()),
        protocol);
  }

  /** True if the members run a user's protocol in place of Paxos. */
  public boolean hasOwnProtocol() {
    return protocol.source() != null;
  }

  /** A copy with another protocol and durability. */
  public PaxosGroup with(GroupProtocol other, Durability kept) {
    return with(id, other, kept);
  }

  PaxosGroup with(int otherId, GroupProtocol other, Durability kept) {
    return new PaxosGroup(
        otherId,
        members,
        leader,
        tickNs,
        heartbeatTicks,
        electionTicksMin,
        electionTicksMax,
        retransmitTicks,
        windowSlots,
        quorums,
        backup,
        handBackTicks,
        limits,
        reads,
        kept,
        disk,
        roles,
        other);
  }

  /** The same group with other intervals, in ticks, and another window, quorums, limits, reads. */
  public PaxosGroup turned(
      int heartbeat,
      int electionMin,
      int electionMax,
      int retransmit,
      int slots,
      Quorums others,
      GroupLimits bounds,
      Reads answers) {
    return new PaxosGroup(
        id,
        members,
        leader,
        tickNs,
        heartbeat,
        electionMin,
        electionMax,
        retransmit,
        slots,
        others,
        backup,
        handBackTicks,
        bounds,
        answers,
        durability,
        disk,
        roles,
        protocol);
  }
}
