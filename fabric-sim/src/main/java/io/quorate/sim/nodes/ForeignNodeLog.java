package io.quorate.sim.nodes;

import io.quorate.node.NodeConfig;
import io.quorate.node.engine.GroupName;
import io.quorate.node.log.Disk;
import io.quorate.node.log.GroupLog;
import io.quorate.node.log.SharedLog;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.GroupMetadata;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.store.StoreRecord;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The log of a node in an earlier group with the same name. The log has promised a higher ballot
 * than any of a run. Each node gets the log of a different group, so no earlier group has a quorum.
 */
final class ForeignNodeLog {
  private static final int CLUSTER_ID = 0x46464600;
  private static final int ROUND = 1_000;
  private static final long DISK_ID = 0x4646_4646L;

  private ForeignNodeLog() {}

  /** Writes the log to an empty disk. */
  static void write(Disk disk, NodeConfig node) {
    List<Integer> founders =
        Stream.concat(node.founders().stream(), Stream.of(1, 2, node.id()))
            .distinct()
            .sorted()
            .toList();
    List<Long> diskIds = Collections.nCopies(founders.size(), DISK_ID);
    GroupIdentity identity =
        new GroupIdentity(CLUSTER_ID + node.id(), node.format(), founders, diskIds);
    ReplicaConfig replica = identity.replicaConfig(node.id(), GroupName.of(NodeProcess.GROUP));
    try (SharedLog shared = SharedLog.open(disk, ForeignNodeLog::fail)) {
      GroupLog log = shared.group(NodeProcess.GROUP);
      log.append(Bootstrap.hostedGroup(replica, identity.clusterId(), true));
      log.append(new StoreRecord.Started(1));
      log.append(new StoreRecord.Promised(new Ballot(ROUND, node.id())));
      log.putMetadata(new GroupMetadata(DISK_ID, identity, new TreeMap<>()).encode());
    }
  }

  /** True if a node's problem says that the node's own disk belongs to such an earlier group. */
  static boolean isReportedBy(String problem) {
    return problem.contains(
        String.format(Locale.ROOT, "its cluster id is %06x", CLUSTER_ID >> Byte.SIZE));
  }

  private static void fail(String why) {
    throw new IllegalStateException(why);
  }
}
