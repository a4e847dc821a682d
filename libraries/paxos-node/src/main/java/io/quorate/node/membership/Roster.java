package io.quorate.node.membership;

import io.quorate.node.commands.Command;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.peers.PeerAddress;
import io.quorate.paxos.ReplicaConfig;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that are meant to be members of a group; replicated and immutable. The leader moves the
 * Paxos configuration towards it ({@link Reconfigurer}), so a change outlives the node that
 * requested it.
 *
 * @param nodes ascending
 * @param learners those of the nodes that are not meant to vote, ascending
 * @param addresses of the nodes that were added at run time
 */
public record Roster(
    List<Integer> nodes, List<Integer> learners, Map<Integer, PeerAddress> addresses) {

  static final int NODES_MAX = 15;

  /** A roster of voters. */
  public Roster(List<Integer> nodes, Map<Integer, PeerAddress> addresses) {
    this(nodes, List.of(), addresses);
  }

  public static int requireId(int id) {
    if (id < 1 || id > ReplicaConfig.ID_MAX) {
      throw new IllegalArgumentException("a node id must be 1 to 65535, not " + id);
    }
    return id;
  }

  /** Returns the ids in ascending order. */
  public static List<Integer> requireFounders(Collection<Integer> ids) {
    List<Integer> sorted = ids.stream().map(Roster::requireId).distinct().sorted().toList();
    if (sorted.size() < ids.size()) {
      throw new IllegalArgumentException("a founder is listed twice");
    }
    if (sorted.isEmpty() || sorted.size() > NODES_MAX) {
      throw new IllegalArgumentException(
          "a group needs 1 to %s founders, not %s".formatted(NODES_MAX, sorted.size()));
    }
    return sorted;
  }

  public boolean contains(int node) {
    return nodes.contains(node);
  }

  boolean isVoter(int node) {
    return contains(node) && !learners.contains(node);
  }

  public List<Integer> voters() {
    return nodes.stream().filter(this::isVoter).toList();
  }

  /** Why the change is refused; null if it is not. */
  public @Nullable String objection(Command.Change change) {
    int node = change.node();
    if (change instanceof Command.Add add && add.asLearner() && isVoter(node)) {
      return "node " + node + " is a voter; remove it before you add it as a learner";
    }
    if (change instanceof Command.Promote && !contains(node)) {
      return "node " + node + " is not a member";
    }
    Roster next = after(change);
    if (next.nodes.isEmpty() || next.nodes.size() > NODES_MAX) {
      return "a group must have 1 to " + NODES_MAX + " members";
    }
    return next.voters().isEmpty()
        ? "node " + node + " is the last voter; promote a learner first"
        : null;
  }

  public Roster after(Command.Change change) {
    int node = change.node();
    Set<Integer> nextNodes = new TreeSet<>(nodes);
    Set<Integer> nextLearners = new TreeSet<>(learners);
    Map<Integer, PeerAddress> nextAddresses = new TreeMap<>(addresses);
    nextLearners.remove(node);
    switch (change) {
      case Command.Add add -> {
        nextNodes.add(node);
        nextAddresses.merge(node, add.address(), PeerAddress::succeededBy);
        if (add.asLearner()) {
          nextLearners.add(node);
        }
      }
      case Command.Promote _ -> {}
      case Command.Remove _ -> {
        nextNodes.remove(node);
        nextAddresses.remove(node);
      }
    }
    return new Roster(List.copyOf(nextNodes), List.copyOf(nextLearners), nextAddresses);
  }

  /** A learner's id is negated, so a roster without learners is the same in all formats. */
  public void write(ByteWriter out) {
    out.putAll(nodes, node -> out.putInt(isVoter(node) ? node : -node));
    PeerAddress.writeAll(addresses, out);
  }

  public static Roster read(ByteReader in) {
    List<Integer> ids = in.getList(ByteReader::getInt);
    return new Roster(
        ids.stream().map(id -> requireId(id < 0 ? -id : id)).toList(),
        ids.stream().filter(id -> id < 0).map(id -> -id).toList(),
        PeerAddress.readAll(in));
  }
}
