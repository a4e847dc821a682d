package io.quorate.node.engine;

import io.quorate.node.log.GroupLog;
import io.quorate.node.peers.RetransmissionFilter;
import io.quorate.node.peers.Transfers;
import io.quorate.node.snapshots.SnapshotFile;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Steps a {@link Replica}, appends its records to the log, and holds each effect back until the
 * records that it depends on are durable.
 *
 * <p>That is the rule of {@link Effect}, with one exception that saves a second sync for each
 * command. A chosen value stays chosen whether or not this member remembers its delivery. So
 * applying a slot waits only for this member's own vote in it, and ACCEPT and LEARN do not wait for
 * the records of earlier deliveries. All other messages may report how far the member has
 * delivered, and wait for every record; so does everything during a change of the configuration.
 */
public final class ReplicaDriver {

  /** Receives the replica's effects. No method may step the replica. */
  interface Listener {

    /** Called in slot order, when the value is durably chosen. */
    void deliver(long slot, Value value);

    void send(List<Integer> to, Envelope envelope);

    /** A reply or a refusal, at once. */
    void answer(long session, Message message);

    void leaderChanged();

    void configurationChanged();
  }

  /** A checkpoint and its place in the log. */
  public record Mark(StoreRecord.Checkpoint checkpoint, long ticket) {}

  /** Further messages are dropped while the disk stalls, as the network might drop them. */
  private static final int HELD_MESSAGES_MAX = 4096;

  private record HeldMessage(long ticket, List<Integer> to, Envelope envelope) {}

  private record HeldAction(long ticket, Runnable action) {}

  private record Vote(long ticket, long slot) {}

  private final GroupContext group;
  private final GroupLog log;
  private final Replica replica;
  private final Listener listener;
  private final Deque<HeldMessage> messages = new ArrayDeque<>();
  private final Deque<HeldAction> actions = new ArrayDeque<>();
  private final Deque<Vote> unsyncedVotes = new ArrayDeque<>();
  private final RetransmissionFilter retransmissions;
  private final Transfers transfers;
  private Effects effects = new Effects();

  /** The ticket that the next message must wait for. */
  private long barrier;

  /** The ticket of the records that the present configurations follow from. */
  private long configured;

  private long syncRequested;
  private long ticks;
  private boolean paused;

  ReplicaDriver(GroupContext group, ReplicaConfig config, Recovered records, Listener listener) {
    this.group = group;
    this.log = group.log();
    this.listener = listener;
    this.ticks = group.now();
    this.replica =
        Replica.hosted(
            config, records.incarnation() + 1, new EmptyMachine(), group.random(), records);
    this.transfers = new Transfers(group);
    this.retransmissions = new RetransmissionFilter(replica, transfers);
  }

  /** For questions only; events go through this class. */
  public Replica replica() {
    return replica;
  }

  /** The leader if it can be reached; otherwise 0. */
  public int reachableLeader() {
    int leader = replica.trusted();
    return leader != 0 && group.peers().isReachable(leader) ? leader : 0;
  }

  /** True from when a change of the configuration is chosen until it is in force. */
  public boolean isReconfiguring() {
    return replica.configuration().version() != replica.newestConfiguration().version();
  }

  /** True if this member would start with its present configurations after a power cut. */
  public boolean isConfigurationDurable() {
    return log.durable() >= configured;
  }

  public boolean hasUnsyncedVotes() {
    return !unsyncedVotes.isEmpty();
  }

  /** Gives the replica the ticks that it has slept through. */
  void tick() {
    for (; ticks < group.now(); ticks++) {
      if (transfers.delay(replica)) {
        replica.extendTimeouts();
      }
      replica.step(new Event.Ticked(), effects);
    }
    takeEffects();
  }

  /** A sole voter has nobody to wait for, so it skips the ticks before its first election. */
  void hurryIfAlone() {
    if (!replica.isLeader() && replica.configuration().acceptors().equals(List.of(group.self()))) {
      for (int left = Math.min(replica.quietTicks(), 2 * Ticks.ELECTION); left > 0; left--) {
        step(new Event.Ticked());
      }
    }
  }

  public void step(Event event) {
    tick();
    replica.step(event, effects);
    takeEffects();
  }

  public void heartbeat() {
    replica.heartbeat(effects);
    takeEffects();
  }

  /** Appends a checkpoint of the replica as it is now. */
  public Mark checkpoint() {
    replica.checkpoint(effects);
    return Objects.requireNonNull(takeEffects());
  }

  /**
   * Moves the replica ahead to a durable snapshot, and releases the log before it. A disowned
   * replica keeps its log.
   */
  public void install(SnapshotFile.Header snapshot) {
    if (snapshot.slot() > replica.nextSlot()) {
      replica.install(snapshot.slot(), snapshot.replicaState(), effects);
      Mark mark = takeEffects();
      if (!replica.isDisowned()) {
        long ticket = Objects.requireNonNull(mark).ticket();
        afterDeliveries(ticket, () -> log.release(ticket));
      }
    }
  }

  /** Frees the memory that a burst has left behind. */
  public void trim() {
    replica.trim();
    effects = new Effects();
  }

  /**
   * Runs an action after the deliveries so far and before later ones, once the ticket is durable.
   */
  public void afterDeliveries(long ticket, Runnable action) {
    actions.add(new HeldAction(ticket, action));
  }

  /** While paused, nothing is delivered, because another thread has the state machine. */
  public void setPaused(boolean pause) {
    paused = pause;
  }

  public boolean isPaused() {
    return paused;
  }

  /** Carries out what no longer waits, and asks for a sync if anything still does. */
  void release() {
    long durable = log.durable();
    while (!unsyncedVotes.isEmpty() && unsyncedVotes.element().ticket() <= durable) {
      unsyncedVotes.remove();
    }
    while (!messages.isEmpty() && messages.element().ticket() <= durable) {
      HeldMessage next = messages.remove();
      listener.send(next.to(), next.envelope());
    }
    while (!paused && !actions.isEmpty() && actions.element().ticket() <= durable) {
      actions.remove().action().run();
    }
    if (barrier > Math.max(durable, syncRequested)) {
      syncRequested = barrier;
      group.node().syncWanted = true;
    }
  }

  /** Returns the first checkpoint among the effects, if there is one. */
  private @Nullable Mark takeEffects() {
    Mark mark = null;
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i);
      take(effect);
      if (mark == null && effect instanceof Effect.Store(StoreRecord.Checkpoint checkpoint)) {
        mark = new Mark(checkpoint, barrier);
      }
    }
    effects.clear();
    return mark;
  }

  private void take(Effect effect) {
    switch (effect) {
      case Effect.Store(StoreRecord record) -> store(record);
      case Effect.Broadcast(Message message) -> hold(replica.audience(), message);
      case Effect.Send(int to, Message message) -> hold(List.of(to), message);
      case Effect.Deliver deliver ->
          afterDeliveries(
              voteTicket(deliver.slot()), () -> listener.deliver(deliver.slot(), deliver.value()));
      case Effect.Answer(long session, Message message) -> listener.answer(session, message);
      case Effect.LeaderChanged _ -> listener.leaderChanged();
      case Effect.Reconfigured _ -> {
        barrier = log.appended();
        configured = barrier;
        listener.configurationChanged();
      }
      // The node restores the state itself, and a durable group cannot lose its memory.
      case Effect.Restored _, Effect.Redelivered _, Effect.Installed _, Effect.MemoryLost _ -> {}
    }
  }

  private void store(StoreRecord record) {
    long ticket = log.append(record);
    if (record instanceof StoreRecord.Voted voted) {
      unsyncedVotes.add(new Vote(ticket, voted.slot()));
    }
    if (!(record instanceof StoreRecord.Delivered)) {
      barrier = ticket;
    }
  }

  private void hold(List<Integer> members, Message message) {
    List<Integer> to =
        message instanceof Message.Accept accept
            ? retransmissions.recipients(members, accept, group.now())
            : members;
    boolean isPhase2 = message instanceof Message.Accept || message instanceof Message.Learn;
    if (!isPhase2 || isReconfiguring()) {
      barrier = log.appended();
    }
    if (!to.isEmpty() && messages.size() < HELD_MESSAGES_MAX) {
      messages.add(new HeldMessage(barrier, to, replica.envelope(message)));
    }
  }

  /** The ticket of this member's latest vote in the slot; 0 if it has none that is unsynced. */
  private long voteTicket(long slot) {
    for (Iterator<Vote> votes = unsyncedVotes.descendingIterator(); votes.hasNext(); ) {
      Vote vote = votes.next();
      if (vote.slot() == slot) {
        return vote.ticket();
      }
    }
    return 0;
  }
}
