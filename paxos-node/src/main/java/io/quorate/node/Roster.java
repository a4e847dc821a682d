package io.quorate.node;

import io.quorate.paxos.ReplicaConfig;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The nodes that are meant to vote in a group; replicated and immutable. The leader moves the Paxos
 * configuration towards it ({@link Reconfigurer}), so a change outlives the node that requested it.
 *
 * @param nodes ascending
 * @param addresses of the nodes that were added at run time
 */
record Roster(List<Integer> nodes, Map<Integer, PeerAddress> addresses) {

  static final int NODES_MAX = 15;

  static int requireId(int id) {
    if (id < 1 || id > ReplicaConfig.ID_MAX) {
      throw new IllegalArgumentException("a node id must be 1 to 65535, not " + id);
    }
    return id;
  }

  /** Returns the ids in ascending order. */
  static List<Integer> requireFounders(Collection<Integer> ids) {
    List<Integer> sorted = ids.stream().map(Roster::requireId).distinct().sorted().toList();
    if (sorted.size() < ids.size()) {
      throw new IllegalArgumentException("a founder is listed twice");
    }
    if (sorted.isEmpty() || sorted.size() > NODES_MAX) {
      throw new IllegalArgumentException(
          "a group needs 1 to %d founders, not %d".formatted(NODES_MAX, sorted.size()));
    }
    return sorted;
  }

  boolean contains(int node) {
    return nodes.contains(node);
  }

  Roster with(int node, PeerAddress address) {
    Map<Integer, PeerAddress> next = new TreeMap<>(addresses);
    next.merge(
        node,
        address,
        (old, _) ->
            new PeerAddress(
                address.address(), Math.max(address.generation(), old.generation() + 1)));
    return new Roster(
        Stream.concat(nodes.stream(), Stream.of(node)).distinct().sorted().toList(), next);
  }

  Roster without(int node) {
    Map<Integer, PeerAddress> next = new TreeMap<>(addresses);
    next.remove(node);
    return new Roster(nodes.stream().filter(each -> each != node).toList(), next);
  }

  void write(ByteWriter out) {
    out.putAll(nodes, out::putInt);
    PeerAddress.writeAll(addresses, out);
  }

  static Roster read(ByteReader in) {
    return new Roster(in.getList(ByteReader::getNodeId), PeerAddress.readAll(in));
  }
}
