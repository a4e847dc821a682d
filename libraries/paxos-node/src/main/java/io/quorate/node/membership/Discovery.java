package io.quorate.node.membership;

import io.quorate.node.RequestId;
import io.quorate.node.commands.Batch;
import io.quorate.node.commands.Command;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.Ticks;
import io.quorate.node.log.GroupLog;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.PeerAddress;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds or creates a group that this node's disk does not know.
 *
 * <p>The node stores a random disk id and announces it. A peer that has the group describes it.
 * Otherwise the founder with the lowest id creates the group once <em>all</em> founders have
 * announced that they do not have it; a majority would let two lost disks replace an existing
 * group. The group's identity lists the founders' disk ids, so a founder that comes with another
 * disk knows that it may have forgotten promises.
 *
 * <p>A group may have grown beyond its founders. So a founder announces itself only after all its
 * other peers have said that they do not have the group, or the program has declared it new. No
 * time-out replaces an answer: a silent peer may hold every write.
 *
 * <p>Only peers that {@code PeerChecks} has verified take part; others may be of another cluster.
 */
public final class Discovery {

  /** Starts the member from what was stored for it. */
  @FunctionalInterface
  public interface Listener {
    void found(GroupMetadata metadata, Iterator<StoreRecord> records);
  }

  private final GroupContext group;
  private final GroupLog log;
  private final NodeFrame.Discover own;
  private final Listener listener;
  private final Map<Integer, NodeFrame.Discover> announced = new TreeMap<>();
  private final Set<Integer> absent = new TreeSet<>();
  private final long startTick;
  private boolean declaredNew;
  private GroupMetadata metadata;
  private long nextAnnouncement;

  /** The program's call of {@code add} for this very node, which tells its peers where it is. */
  private NodeFrame.@Nullable Forward ownAdd;

  public Discovery(
      GroupContext group, List<Integer> founders, GroupMetadata metadata, Listener listener) {
    this.group = group;
    this.log = group.log();
    this.own = new NodeFrame.Discover(metadata.diskId(), group.node().config().format(), founders);
    this.listener = listener;
    this.startTick = group.now();
    this.metadata = metadata;
    announced.put(group.self(), own);
    store();
  }

  /** True for the frames with which a node asks for a group that it does not have. */
  static boolean isQuestion(int clusterId, NodeFrame frame) {
    return clusterId == Envelope.NO_CLUSTER_ID
        && (frame instanceof NodeFrame.Discover || frame instanceof NodeFrame.Describe);
  }

  public void receive(int peer, int clusterId, NodeFrame frame) {
    if (metadata.identity() != null) {
      return;
    }
    if (frame instanceof NodeFrame.Description(GroupIdentity identity, var addresses, long _)) {
      if (identity.wasFoundedBy(group.self(), own.diskId()) || isVerified(peer)) {
        adopt(identity, addresses);
      }
    } else if ((frame instanceof NodeFrame.Absent || isQuestion(clusterId, frame))
        && isVerified(peer)) {
      onAbsent(peer, frame instanceof NodeFrame.Discover discover ? discover : null);
    }
  }

  private boolean isVerified(int peer) {
    return group.peers().checks().isVerified(peer);
  }

  private void onAbsent(int peer, NodeFrame.@Nullable Discover announcement) {
    boolean isNews = absent.add(peer);
    if (announcement == null) {
      announced.remove(peer);
    } else {
      isNews = announced.put(peer, announcement) == null;
    }
    if (isNews) {
      nextAnnouncement = 0; // The peer may have only just joined, and missed the last one.
    }
  }

  public void linkChanged(int peer) {
    announced.remove(peer);
    absent.remove(peer);
    nextAnnouncement = 0;
  }

  public void declareNew() {
    declaredNew = true;
    nextAnnouncement = 0;
  }

  public void noteAdd(Command.Add add) {
    if (add.node() == group.self()) {
      ownAdd =
          new NodeFrame.Forward(
              new Batch(new RequestId(0, 0, 0), List.of(), List.of(add)).encode());
      nextAnnouncement = 0;
    }
  }

  /** Does the next step, once the previous one is durable. */
  public void flush() {
    if (log.durable() < log.appended()) {
      return;
    }
    GroupIdentity identity = metadata.identity();
    if (identity != null) {
      group.send(absent, new NodeFrame.Description(identity, metadata.addresses(), 0));
      listener.found(metadata, List.of(firstRecord(identity)).iterator());
    } else if (mayCreate()) {
      create(agreeing());
    } else if (group.now() >= nextAnnouncement) {
      nextAnnouncement = group.now() + Ticks.HEARTBEAT;
      List<Integer> verified = group.peers().connected().stream().filter(this::isVerified).toList();
      if (ownAdd != null) {
        group.send(verified, ownAdd);
      }
      group.send(verified, takesForNew() ? own : new NodeFrame.Describe());
    }
  }

  private boolean mayCreate() {
    return own.founders().getFirst() == group.self()
        && agreeing().size() == own.founders().size()
        && takesForNew();
  }

  private boolean takesForNew() {
    return declaredNew || (group.node().config().autoCreate() && silentPeers().isEmpty());
  }

  /** The peers beyond the founders that have not said whether they have the group. */
  private List<Integer> silentPeers() {
    return group.peers().configured().stream()
        .filter(peer -> peer != group.self())
        .filter(peer -> !own.founders().contains(peer) && !absent.contains(peer))
        .toList();
  }

  /** The announcements of the founders that name the same founders, by ascending id. */
  private List<NodeFrame.Discover> agreeing() {
    return announced.entrySet().stream()
        .filter(each -> own.founders().contains(each.getKey()))
        .map(Map.Entry::getValue)
        .filter(each -> each.founders().equals(own.founders()))
        .toList();
  }

  private void create(List<NodeFrame.Discover> founders) {
    int format = founders.stream().mapToInt(NodeFrame.Discover::format).min().orElseThrow();
    List<Long> diskIds = founders.stream().map(NodeFrame.Discover::diskId).toList();
    adopt(
        new GroupIdentity(Bootstrap.newClusterId(group.random()), format, own.founders(), diskIds),
        group.peers().addressesOf(own.founders()));
  }

  /** The first record goes before the identity, so that no crash leaves an identity without it. */
  private void adopt(GroupIdentity identity, Map<Integer, PeerAddress> addresses) {
    log.append(firstRecord(identity));
    metadata = new GroupMetadata(own.diskId(), identity, addresses);
    store();
  }

  private StoreRecord firstRecord(GroupIdentity identity) {
    ReplicaConfig config = identity.replicaConfig(group.self(), group.name());
    boolean isFounder = identity.wasFoundedBy(group.self(), own.diskId());
    return Bootstrap.hostedGroup(config, identity.clusterId(), isFounder);
  }

  private void store() {
    log.putMetadata(metadata.encode());
    group.node().syncWanted = true;
  }

  public boolean isOverdue() {
    return group.now() - startTick > Ticks.OVERDUE;
  }

  /** What the node is waiting for. */
  public String obstacle() {
    List<Integer> unverified =
        group.peers().connected().stream().filter(peer -> !isVerified(peer)).toList();
    return awaited()
        + (unverified.isEmpty()
            ? ""
            : "; nodes %s have connected, but do not answer at their addresses: correct these under peers"
                .formatted(unverified));
  }

  private String awaited() {
    if (own.founders().contains(group.self()) && !takesForNew()) {
      return group.node().config().autoCreate()
          ? "waiting for the peers " + named(silentPeers()) + " to say whether they have the group"
          : "no peer has described the group, and auto-create is off; call create() if it is new";
    }
    List<Integer> missing = new ArrayList<>();
    for (int founder : own.founders()) {
      NodeFrame.Discover theirs = announced.get(founder);
      if (theirs == null) {
        missing.add(founder);
      } else if (!theirs.founders().equals(own.founders())) {
        return "the founders are %s here, but %s at node %s"
            .formatted(own.founders(), theirs.founders(), founder);
      }
    }
    return missing.isEmpty()
        ? "waiting for node " + own.founders().getFirst() + " to create the group"
        : "waiting for the founders "
            + named(missing)
            + " to join and confirm that the group is new, or for a member to add this node";
  }

  /** The ids, and then the names and addresses by which an operator finds these nodes. */
  private String named(List<Integer> nodes) {
    Map<Integer, String> names = group.node().config().peerNames();
    List<String> places = new ArrayList<>();
    group
        .peers()
        .addressesOf(nodes)
        .forEach(
            (id, at) -> places.add(names.getOrDefault(id, "node " + id) + " at " + at.address()));
    return places.isEmpty() ? nodes.toString() : nodes + " (" + String.join(", ", places) + ")";
  }
}
