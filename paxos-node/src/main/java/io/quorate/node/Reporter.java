package io.quorate.node;

import io.quorate.node.GroupReport.Role;
import io.quorate.paxos.Replica;
import io.quorate.trunk.config.Address;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Builds a member's {@link GroupReport}. */
final class Reporter {

  private final GroupContext group;
  private final Replica replica;
  private final ReplicatedState state;
  private final Reconfigurer reconfigurer;
  private final AddressBook addresses;
  private final Compaction snapshots;

  Reporter(
      GroupContext group,
      Replica replica,
      ReplicatedState state,
      Reconfigurer reconfigurer,
      AddressBook addresses,
      Compaction snapshots) {
    this.group = group;
    this.replica = replica;
    this.state = state;
    this.reconfigurer = reconfigurer;
    this.addresses = addresses;
    this.snapshots = snapshots;
  }

  GroupReport report(long lagSlots) {
    Set<Integer> ids = new TreeSet<>(addresses.members());
    if (replica.isNeeded(group.self())) {
      ids.add(group.self());
    }
    return new GroupReport(
        group.clusterId(),
        replica.promised(),
        state.nextSlot() + lagSlots,
        state.nextSlot(),
        group.log().retainedBytes(),
        snapshots.size(),
        ids.stream().map(this::member).toList());
  }

  private GroupReport.Member member(int id) {
    long progress = id == group.self() ? replica.nextSlot() : reconfigurer.progress(id);
    return new GroupReport.Member(
        id,
        address(id),
        role(id),
        group.peers().isReachable(id),
        progress < 0 ? OptionalLong.empty() : OptionalLong.of(progress),
        GroupReport.Comparison.UNKNOWN);
  }

  private Optional<Address> address(int id) {
    PeerAddress known = group.peers().addressesOf(List.of(id)).get(id);
    if (known == null && id == group.self()) {
      return Optional.of(group.node().environment().transport().address());
    }
    return Optional.ofNullable(known).map(PeerAddress::address);
  }

  private Role role(int id) {
    if (id == replica.trusted()) {
      return Role.LEADER;
    }
    return replica.configuration().isAcceptor(id) ? Role.FOLLOWER : Role.LEARNER;
  }
}
