package io.quorate.node.membership;

import io.quorate.node.engine.GroupName;
import io.quorate.node.log.SharedLog;
import io.quorate.node.peers.FrameCodec;
import io.quorate.node.peers.NodeFrame;
import io.quorate.node.peers.Peers;
import io.quorate.paxos.message.Envelope;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Answers for the groups that the program has not joined. A founder waits for all its peers before
 * it creates a group, so even a node that will never join must say that it does not have it.
 */
public final class UnjoinedGroups {

  private final SharedLog log;
  private final Peers peers;

  /** The keys of the groups that the disk holds. These answer once they are joined. */
  private final Set<Long> stored = new TreeSet<>();

  public UnjoinedGroups(SharedLog log, Peers peers) {
    this.peers = peers;
    this.log = log;
    log.groups().forEach(this::noteIfStored);
  }

  private void noteIfStored(String name) {
    if (!GroupMetadata.lacksIdentity(log.group(name).metadata())) {
      stored.add(GroupName.of(name).key());
    }
  }

  public void receive(int peer, FrameCodec.Addressed addressed) {
    if (Discovery.isQuestion(addressed.clusterId(), addressed.frame())
        && !stored.contains(addressed.groupKey())) {
      peers.send(
          List.of(peer), addressed.groupKey(), Envelope.NO_CLUSTER_ID, new NodeFrame.Absent());
    }
  }

  public void departed(GroupName name, boolean erased) {
    stored.remove(name.key());
    if (!erased) {
      noteIfStored(name.text());
    }
  }
}
