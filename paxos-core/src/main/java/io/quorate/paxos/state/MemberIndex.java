package io.quorate.paxos.state;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ReplicaConfig;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Maps the node ids in messages to the indexes (0 to size − 1) that tallies use. In an open group a
 * node gets the next index when it first appears. Indexes are never reused, so nothing that one
 * node has said counts for another.
 */
public final class MemberIndex {

  private final boolean isOpen;
  private final List<IntConsumer> growthListeners = new ArrayList<>();
  private final int self;
  private final int selfIndex;
  private int[] nodes;

  public MemberIndex(ReplicaConfig config, boolean isOpen) {
    this.isOpen = isOpen;
    nodes = config.members().stream().mapToInt(Integer::intValue).toArray();
    self = config.self();
    selfIndex = indexOf(self);
  }

  public int size() {
    return nodes.length;
  }

  /** This node's id. */
  public int self() {
    return self;
  }

  /** This node's index. */
  public int selfIndex() {
    return selfIndex;
  }

  /** Node id of the member with this index. */
  public int node(int index) {
    return nodes[index];
  }

  /** Index of the member with this node id, −1 if it is unknown. */
  public int indexOf(int node) {
    if (node > 0 && node <= nodes.length && nodes[node - 1] == node) {
      return node - 1; // Most groups number their nodes from 1.
    }
    for (int i = 0; i < nodes.length; i++) {
      if (nodes[i] == node) {
        return i;
      }
    }
    return -1;
  }

  /** True if nodes may join that the replica's settings do not list. */
  public boolean isOpen() {
    return isOpen;
  }

  /** As {@link #indexOf}, but an open group adds a node that it does not know. */
  public int admit(int node) {
    int index = indexOf(node);
    return index < 0 && isOpen && node != 0 ? add(node) : index;
  }

  /** Admits all nodes of a configuration. */
  public void admitAll(Configuration configuration) {
    configuration.acceptors().forEach(this::admit);
    configuration.learners().forEach(this::admit);
  }

  /**
   * Registers the owner of an array by member index. It gets the new size after each added node.
   */
  public void onGrowth(IntConsumer listener) {
    if (isOpen) {
      growthListeners.add(listener);
    }
  }

  private int add(int node) {
    int index = nodes.length;
    nodes = Arrays.copyOf(nodes, index + 1);
    nodes[index] = node;
    growthListeners.forEach(listener -> listener.accept(index + 1));
    return index;
  }
}
