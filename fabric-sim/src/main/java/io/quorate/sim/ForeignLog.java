package io.quorate.sim;

import io.quorate.base.program.LogDisk;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * The log of a member of an earlier group with the same settings. Its ballot is higher than a
 * run's, and no client of the run has sent its values, so observers notice whatever leaks from it.
 */
final class ForeignLog {
  private static final int CLUSTER_ID = 0x46464646;
  private static final int ROUND = 1_000;
  private static final int SLOTS_MAX = 4;
  private static final long SESSION = 0x4646_4646L;

  private ForeignLog() {}

  /** Writes it to an empty disk. */
  static void write(LogDisk disk, ReplicaConfig config) {
    Ballot ballot = new Ballot(ROUND, config.firstLeader());
    List<StoreRecord> records = new ArrayList<>();
    records.add(Bootstrap.newGroup(config, CLUSTER_ID));
    records.add(new StoreRecord.Started(1));
    records.add(new StoreRecord.Promised(ballot));
    for (int slot = 0; slot < Math.min(SLOTS_MAX, config.limits().windowSlots()); slot++) {
      records.add(
          new StoreRecord.Voted(ballot, slot, Value.of(SESSION, slot + 1, new byte[] {'x'})));
    }
    records.add(new StoreRecord.Delivered(0, null));
    records.forEach(each -> disk.append(RecordCodec.encode(each, 0, disk.salt())));
  }
}
