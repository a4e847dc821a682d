package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.etcd.EtcdLayout;
import io.quorate.fabric.run.Figure;
import io.quorate.node.Group;
import io.quorate.node.Stamp;
import io.quorate.sim.HostNode;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.Event;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The store's nodes as controllers find them, and the source of the {@link CommitLog}. */
final class StoreCluster {
  final Streams streams;
  private final RunScope scope;
  private final List<HostNode> hosts;
  private final CommitLog log;
  private final SortedMap<Integer, StoreMember> members = new TreeMap<>();

  /** Applies each command when the first node does, and is never behind. */
  private final StoreMachine copy = new StoreMachine();

  private long lastStartNs;

  /** The hosts are in the order of the nodes' ids. */
  StoreCluster(RunScope scope, List<HostNode> hosts, Streams streams, CommitLog log) {
    this.scope = scope;
    this.hosts = hosts;
    this.streams = streams;
    this.log = log;
  }

  StoreMember started(int id, StoreMachine machine, Group group, SimulatedLoop loop) {
    Streams.Party party = new Streams.Party(hosts.get(id - 1), loop);
    StoreMember member = new StoreMember(id, machine, group, party);
    members.put(id, member);
    lastStartNs = scope.nowNs();
    return member;
  }

  /** True if a node has stopped, or has started again since then. */
  boolean hasFailedSince(long sinceNs) {
    return lastStartNs >= sinceNs || members.values().stream().anyMatch(StoreMember::hasProblem);
  }

  /** The last start of any node, which may have crashed since. */
  Optional<StoreMember> any(SeededRandom random) {
    return RunScope.any(random, List.copyOf(members.values()));
  }

  void applied(byte[] command, Stamp stamp) {
    long before = copy.keys().revision();
    var _ = copy.apply(command, stamp);
    Keyspace keys = copy.keys();
    if (keys.revision() > before) {
      List<Event> events =
          keys.changes(keys.revision(), keys.revision()).stream().map(StoreCluster::event).toList();
      scope.count(Figure.COMMITS);
      EtcdLayout.USUAL.commits(log.size(), events).forEach(log::append);
    }
  }

  private static Event event(KeyVersion change) {
    return Event.newBuilder()
        .setType(change.isTombstone() ? Event.EventType.DELETE : Event.EventType.PUT)
        .setKv(change.toMessage(true))
        .build();
  }
}
