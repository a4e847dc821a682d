package io.quorate.node.membership;

import io.quorate.node.commands.Batch;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.ReplicatedState;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.PeerAddress;
import io.quorate.paxos.Replica;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps the addresses of a group's nodes known to the transport and on disk. They come from the
 * roster and from other members, from which this one requests them when it lacks a leader or a
 * connection.
 */
public final class AddressBook {

  private final GroupContext group;
  private final Replica replica;
  private final ReplicatedState state;
  private GroupMetadata metadata;

  /** The nodes that other members have named; this one may be too far behind to know them. */
  private final Map<Integer, PeerAddress> told;

  public AddressBook(
      GroupContext group, Replica replica, ReplicatedState state, GroupMetadata metadata) {
    this.group = group;
    this.replica = replica;
    this.state = state;
    this.metadata = metadata;
    this.told = new TreeMap<>(metadata.addresses());
  }

  /** The members, including those that are coming and going. */
  public Set<Integer> members() {
    Set<Integer> nodes = new TreeSet<>(state.roster().nodes());
    nodes.addAll(replica.audience());
    return nodes;
  }

  /** The nodes whose addresses are worth keeping. */
  public Set<Integer> nodes() {
    Set<Integer> nodes = members();
    nodes.addAll(told.keySet());
    nodes.add(replica.trusted());
    return nodes;
  }

  /**
   * True for a question from a node that lacks the group, unless that node may be a stranger. A
   * disowned member does not answer, since the other node might adopt a wrong group.
   */
  public boolean mayAnswer(int peer, int clusterId, NodeFrame frame) {
    boolean isFounder =
        frame instanceof NodeFrame.Discover discover
            && Objects.requireNonNull(metadata.identity()).wasFoundedBy(peer, discover.diskId());
    return Discovery.isQuestion(clusterId, frame)
        && !replica.isDisowned()
        && (isFounder || group.peers().checks().isVerified(peer));
  }

  /**
   * Takes the address from a member that has lost its disk and calls {@code add} for itself. It is
   * given the group once it answers there, and then proposes that call as any member would.
   */
  public void onForwardWithoutGroup(int peer, NodeFrame.Forward forward) {
    List<Command> commands = Batch.read(new ByteReader(forward.batch())).commands();
    if (commands.size() == 1
        && commands.getFirst() instanceof Command.Add add
        && add.node() == peer
        && members().contains(peer)) {
      group.peers().routes().suggest(peer, add.address().address());
    }
  }

  public NodeFrame describe(long votingAt) {
    return new NodeFrame.Description(
        Objects.requireNonNull(metadata.identity()),
        group.peers().addressesOf(members()),
        votingAt);
  }

  public void onDescription(NodeFrame.Description description) {
    told.putAll(description.addresses());
    update();
  }

  public void onMembersChanged() {
    told.clear();
    update();
  }

  public void update() {
    group.peers().learn(state.roster().addresses());
    group.peers().learn(told);
    Map<Integer, PeerAddress> known = group.peers().addressesOf(nodes());
    if (!metadata.addresses().entrySet().containsAll(known.entrySet())) {
      metadata = new GroupMetadata(metadata.diskId(), metadata.identity(), known);
      group.log().putMetadata(metadata.encode());
      group.node().syncWanted = true;
    }
  }

  public void askIfIncomplete() {
    if (replica.trusted() == 0 || !group.peers().connected().containsAll(replica.audience())) {
      group.send(group.peers().connected(), new NodeFrame.Describe());
    }
  }
}
