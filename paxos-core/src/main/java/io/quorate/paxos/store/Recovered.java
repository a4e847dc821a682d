package io.quorate.paxos.store;

import java.util.List;

/**
 * The records that a node reads from its store when it starts.
 *
 * @param records all that was durable, in the order in which it was written, from the last
 *     checkpoint on
 */
public record Recovered(List<StoreRecord> records) {

  /** The content of an empty store. */
  public static final Recovered NOTHING = new Recovered(List.of());

  public Recovered {
    int from = records.size() - 1;
    while (from > 0 && !(records.get(from) instanceof StoreRecord.Checkpoint)) {
      from--;
    }
    records = List.copyOf(records.subList(Math.max(0, from), records.size()));
  }

  /** The last incarnation recorded in the store; 0 if there is none. */
  public int incarnation() {
    int incarnation = 0;
    for (StoreRecord record : records) {
      if (record instanceof StoreRecord.Started started) {
        incarnation = started.incarnation();
      } else if (record instanceof StoreRecord.Checkpoint checkpoint) {
        incarnation = checkpoint.incarnation();
      }
    }
    return incarnation;
  }
}
