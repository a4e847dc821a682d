package io.quorate.node.status;

import io.quorate.node.GroupReport;
import io.quorate.node.GroupReport.Role;
import io.quorate.node.commands.GroupOperation;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.commands.Request;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.engine.Ticks;
import io.quorate.node.membership.AddressBook;
import io.quorate.node.membership.Reconfigurer;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.PeerAddress;
import io.quorate.node.snapshots.Compaction;
import io.quorate.paxos.Replica;
import io.quorate.trunk.config.Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests for a {@link GroupReport}. Only the leader knows how far the members are, so a
 * follower asks it, and waits a moment for the answer.
 */
public final class Reporter {

  private final GroupContext group;
  private final ReplicaDriver driver;
  private final Replica replica;
  private final ReplicatedState state;
  private final Reconfigurer reconfigurer;
  private final AddressBook addresses;
  private final Compaction snapshots;
  private final StateComparison comparison;
  private final List<Request> waiting = new ArrayList<>();
  private long waitUntil;
  private long chosenBelow;

  public Reporter(
      GroupContext group,
      ReplicaDriver driver,
      ReplicatedState state,
      Reconfigurer reconfigurer,
      AddressBook addresses,
      Compaction snapshots,
      StateComparison comparison) {
    this.group = group;
    this.driver = driver;
    this.replica = driver.replica();
    this.state = state;
    this.reconfigurer = reconfigurer;
    this.addresses = addresses;
    this.snapshots = snapshots;
    this.comparison = comparison;
  }

  public void onChosen(long slotsBelow) {
    chosenBelow = Math.max(chosenBelow, slotsBelow);
  }

  /** The slots that are known to be chosen and not yet applied here. */
  public long lagSlots() {
    return Math.max(0, Math.max(chosenBelow, replica.nextSlot()) - state.nextSlot());
  }

  public void request(Request request) {
    waiting.add(request);
    int leader = driver.reachableLeader();
    if (leader == 0 || leader == group.self() || state.format() < Formats.THIRD) {
      answer(progress());
    } else if (waiting.size() == 1) {
      waitUntil = group.now() + Ticks.ELECTION;
      group.send(leader, new NodeFrame.ProgressRequest());
    }
  }

  public void tick() {
    if (!waiting.isEmpty() && group.now() >= waitUntil) {
      answer(progress());
    }
  }

  /** What this member knows by itself. */
  public NodeFrame.Progress progress() {
    Map<Integer, Long> nextSlots = new TreeMap<>();
    addresses.members().forEach(id -> nextSlots.put(id, reconfigurer.progress(id)));
    nextSlots.values().removeIf(slot -> slot < 0);
    nextSlots.put(group.self(), replica.nextSlot());
    return new NodeFrame.Progress(nextSlots);
  }

  public void answer(NodeFrame.Progress told) {
    Map<Integer, Long> nextSlots = new TreeMap<>(told.nextSlots());
    nextSlots.put(group.self(), replica.nextSlot());
    GroupReport report = report(nextSlots);
    for (Request request : waiting) {
      ((GroupOperation.Report) request.operation()).result().set(report);
      request.answer();
    }
    waiting.clear();
  }

  private GroupReport report(Map<Integer, Long> nextSlots) {
    Set<Integer> ids = new TreeSet<>(addresses.members());
    if (replica.isNeeded(group.self())) {
      ids.add(group.self());
    }
    return new GroupReport(
        group.clusterId(),
        replica.promised(),
        Math.max(state.nextSlot() + lagSlots(), Collections.max(nextSlots.values())),
        state.nextSlot(),
        group.log().retainedBytes(),
        snapshots.size(),
        ids.stream().map(id -> member(id, nextSlots.get(id))).toList());
  }

  private GroupReport.Member member(int id, @Nullable Long nextSlot) {
    return new GroupReport.Member(
        id,
        address(id),
        role(id),
        group.peers().isReachable(id),
        nextSlot == null ? OptionalLong.empty() : OptionalLong.of(nextSlot),
        comparison.comparison(id));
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
