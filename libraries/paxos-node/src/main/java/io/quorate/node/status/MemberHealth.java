package io.quorate.node.status;

import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.ReplicaDriver;
import io.quorate.node.engine.Ticks;
import io.quorate.node.membership.AddressBook;
import io.quorate.node.membership.Reconfigurer;
import io.quorate.node.snapshots.CatchUpClient;
import io.quorate.node.snapshots.Compaction;
import io.quorate.paxos.Replica;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Says what keeps a running member from working, and otherwise what puts it at risk. */
public final class MemberHealth {

  public static final String NOT_A_MEMBER = "this node is not a member; a member can add it";

  /** Longer than a quick restart takes. */
  private static final int SILENT_TICKS = 5 * Ticks.ELECTION;

  private final GroupContext group;
  private final ReplicaDriver driver;
  private final Replica replica;
  private final Reconfigurer reconfigurer;
  private final AddressBook addresses;
  private final CatchUpClient catchUp;
  private final Compaction snapshots;
  private final Map<Integer, Long> silentSince = new TreeMap<>();
  private long lastLedAt;

  public MemberHealth(
      GroupContext group,
      ReplicaDriver driver,
      Reconfigurer reconfigurer,
      AddressBook addresses,
      CatchUpClient catchUp,
      Compaction snapshots) {
    this.group = group;
    this.driver = driver;
    this.replica = driver.replica();
    this.reconfigurer = reconfigurer;
    this.addresses = addresses;
    this.catchUp = catchUp;
    this.snapshots = snapshots;
    this.lastLedAt = group.now();
  }

  public void tick() {
    if (driver.reachableLeader() != 0) {
      lastLedAt = group.now();
    }
  }

  /** The problem for the status; to be called at least once in an election timeout. */
  public Optional<String> report(@Nullable String warning) {
    Optional<String> risks = NodeHealth.both(Optional.ofNullable(warning), silentVoters());
    return group.node().health().explain(Optional.ofNullable(problem()).or(() -> risks));
  }

  /** The most likely reason why requests are not answered. */
  public String obstacle() {
    String problem = problem();
    if (problem != null) {
      return problem;
    }
    return replica.isNeeded(group.self()) ? connections() : NOT_A_MEMBER;
  }

  private @Nullable String problem() {
    boolean isVoter = replica.configuration().isAcceptor(group.self());
    if (replica.isRecovering() && isVoter && !replica.isDisowned()) {
      return "this node has lost its disk, and votes again once a majority of the others has restored it";
    }
    String trouble = replica.trouble();
    if (trouble != null) {
      return trouble;
    }
    String fetching = catchUp.problem();
    if (fetching != null) {
      return fetching;
    }
    boolean isCutOff = driver.reachableLeader() == 0 && group.now() - lastLedAt > Ticks.OVERDUE;
    return isCutOff && replica.isNeeded(group.self()) ? connections() : snapshots.problem();
  }

  private String connections() {
    List<Integer> missing =
        addresses.members().stream().filter(node -> !group.peers().isReachable(node)).toList();
    return (replica.trusted() == 0 ? "there is no leader" : "node " + replica.trusted() + " leads")
        + (missing.isEmpty() ? "" : ", and nodes " + missing + " are not connected");
  }

  private Optional<String> silentVoters() {
    List<Integer> voters = replica.configuration().acceptors();
    List<Integer> missing = voters.stream().filter(node -> !responds(node)).toList();
    silentSince.keySet().retainAll(missing);
    missing.forEach(node -> silentSince.putIfAbsent(node, group.now()));
    List<Integer> silent =
        missing.stream()
            .filter(
                node -> group.now() - silentSince.getOrDefault(node, group.now()) >= SILENT_TICKS)
            .toList();
    if (silent.isEmpty() || !replica.isNeeded(group.self())) {
      return Optional.empty();
    }
    boolean isBareMajority = voters.size() - silent.size() == voters.size() / 2 + 1;
    return Optional.of(
        (silent.size() == 1 ? "node " + silent.getFirst() + " is" : "nodes " + silent + " are")
            + " not responding"
            + (isBareMajority ? ", and one more failure would stop the group" : ""));
  }

  /** Only the leader can tell that a member has stopped or hangs while its node is connected. */
  private boolean responds(int node) {
    return replica.isLeader() ? reconfigurer.isFollowing(node) : group.peers().isReachable(node);
  }
}
