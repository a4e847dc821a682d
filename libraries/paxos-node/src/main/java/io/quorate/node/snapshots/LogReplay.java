package io.quorate.node.snapshots;

import io.quorate.node.commands.ReplicatedState;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.HighestVotes;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Applies the slots of a member's log that its snapshot does not cover. */
public final class LogReplay {

  private final ReplicatedState state;
  private final Consumer<Value> onApplied;
  private final List<StoreRecord> sinceCheckpoint = new ArrayList<>();
  private final NavigableMap<Long, Vote> votes = new TreeMap<>();
  private final NavigableMap<Long, Value> chosen = new TreeMap<>();
  private long logBytes;

  public LogReplay(ReplicatedState state, Consumer<Value> onApplied) {
    this.state = state;
    this.onApplied = onApplied;
  }

  /** The size of the values that were replayed. */
  long logBytes() {
    return logBytes;
  }

  /** The replica's records from its last checkpoint on. */
  public Recovered records() {
    if (sinceCheckpoint.isEmpty()) {
      throw new DamagedStateException("its log has no checkpoint", null);
    }
    return new Recovered(sinceCheckpoint);
  }

  public void replay(StoreRecord record) {
    if (sinceCheckpoint.isEmpty() && !(record instanceof StoreRecord.Checkpoint)) {
      return; // It was released, and the log has not discarded it yet.
    }
    switch (record) {
      case StoreRecord.Checkpoint checkpoint -> restartFrom(checkpoint);
      case StoreRecord.Voted(Ballot ballot, long slot, Value value) ->
          votes.put(slot, new Vote(slot, ballot, value));
      case StoreRecord.Delivered delivered -> deliver(delivered);
      case StoreRecord.Started _, StoreRecord.Promised _ -> {}
    }
    sinceCheckpoint.add(record);
  }

  /**
   * Applies what the member holds beyond its last delivery, as a leader would whose only promise is
   * this member's. A command may be answered long before a member stores its delivery.
   *
   * @return the number of those slots
   */
  public int applyVotes() {
    HighestVotes highest = new HighestVotes();
    votes.values().forEach(highest::add);
    chosen.forEach(highest::addChosen);
    NavigableMap<Long, Value> held = highest.from(state.nextSlot());
    while (!held.isEmpty() && state.nextSlot() <= held.lastKey()) {
      state.apply(held.getOrDefault(state.nextSlot(), Value.NOOP), (_, _) -> {});
    }
    return held.size();
  }

  private void restartFrom(StoreRecord.Checkpoint checkpoint) {
    if (checkpoint.nextSlot() > state.nextSlot()) {
      throw new DamagedStateException(
          "its snapshot is missing or too old: the log lacks slots %s to %s"
              .formatted(state.nextSlot(), checkpoint.nextSlot() - 1),
          null);
    }
    sinceCheckpoint.clear();
    votes.clear();
    chosen.clear();
    for (StoreRecord.Held held : checkpoint.held()) {
      if (held.votedIn() != null && held.voted() != null) {
        votes.put(held.slot(), new Vote(held.slot(), held.votedIn(), held.voted()));
      }
      if (held.chosen() != null) {
        chosen.put(held.slot(), held.chosen());
      }
    }
  }

  private void deliver(StoreRecord.Delivered delivered) {
    Vote vote = votes.remove(delivered.slot());
    Value value = delivered.value() == null && vote != null ? vote.value() : delivered.value();
    if (value == null || delivered.slot() > state.nextSlot()) {
      throw new DamagedStateException("its log lacks a value at slot " + delivered.slot(), null);
    }
    logBytes += RecentValues.size(value);
    if (delivered.slot() == state.nextSlot()) {
      state.apply(value, (_, _) -> {});
      onApplied.accept(value);
    }
  }
}
