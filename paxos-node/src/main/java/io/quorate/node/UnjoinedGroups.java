package io.quorate.node;

import io.quorate.node.log.SharedLog;
import io.quorate.paxos.message.Envelope;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Answers for the groups that the program has not joined. A founder waits for all its peers before
 * it creates a group, so even a node that will never join must say that it does not have it.
 */
final class UnjoinedGroups {

  private final SharedLog log;
  private final Peers peers;

  /** The keys of the groups that the disk holds. These answer once they are joined. */
  private final Set<Long> stored = new TreeSet<>();

  UnjoinedGroups(SharedLog log, Peers peers) {
    this.peers = peers;
    this.log = log;
    log.groups().forEach(this::noteIfStored);
  }

  private void noteIfStored(String name) {
    if (!GroupMetadata.lacksIdentity(log.group(name).metadata())) {
      stored.add(GroupName.of(name).key());
    }
  }

  void receive(int peer, FrameCodec.Addressed addressed) {
    if (Discovery.isQuestion(addressed.clusterId(), addressed.frame())
        && !stored.contains(addressed.groupKey())) {
      peers.send(
          List.of(peer), addressed.groupKey(), Envelope.NO_CLUSTER_ID, new NodeFrame.Absent());
    }
  }

  void departed(GroupName name, boolean erased) {
    stored.remove(name.key());
    if (!erased) {
      noteIfStored(name.text());
    }
  }
}
