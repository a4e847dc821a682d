package io.quorate.node.membership;

import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupName;
import io.quorate.node.engine.Ticks;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.ReadRules;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Succession;
import io.quorate.paxos.message.Envelope;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is fixed when a group is created.
 *
 * @param clusterId tells the group from any other with the same name
 * @param format the format in which it began
 * @param founders its first voters, ascending
 * @param diskIds for each founder, the id that its disk had then
 */
public record GroupIdentity(int clusterId, int format, List<Integer> founders, List<Long> diskIds) {

  private static final int WINDOW_SLOTS = 256;

  /**
   * Only leaders have sessions in the replica; those of callers are in {@code ExecutedCommands}.
   */
  private static final int SESSIONS = 8;

  private static final Limits LIMITS =
      Limits.DEFAULT
          .withWindowSlots(WINDOW_SLOTS)
          .withSessionsMax(SESSIONS)
          .withValueBytesMax(Formats.VALUE_BYTES_MAX);

  public GroupIdentity {
    if (clusterId == Envelope.NO_CLUSTER_ID
        || !Roster.requireFounders(founders).equals(founders)
        || founders.size() != diskIds.size()) {
      throw new IllegalArgumentException("invalid group identity");
    }
  }

  /** True if the node founded the group with this very disk, and so has forgotten nothing. */
  boolean wasFoundedBy(int node, long diskId) {
    return founders.contains(node) && diskIds.get(founders.indexOf(node)) == diskId;
  }

  /** The first leader depends on the name, which spreads the leaders of many groups. */
  public ReplicaConfig replicaConfig(int self, GroupName name) {
    return new ReplicaConfig(
        1,
        self,
        Stream.concat(founders.stream(), Stream.of(self)).distinct().sorted().toList(),
        founders.get(Math.floorMod(name.key(), founders.size())),
        Configuration.of(founders, Quorums.majority(founders.size())),
        Ticks.TIMING,
        LIMITS,
        Durability.DURABLE,
        Succession.NONE,
        ReadRules.DEFAULT);
  }

  public void write(ByteWriter out) {
    out.putInt(clusterId).putByte(format).putAll(founders, out::putInt);
    out.putAll(diskIds, out::putLong);
  }

  public static GroupIdentity read(ByteReader in) {
    return new GroupIdentity(
        in.getInt(),
        in.getByte(),
        in.getList(ByteReader::getNodeId),
        in.getList(ByteReader::getLong));
  }
}
