package io.quorate.fabric.switchprogram;

import io.quorate.fabric.breach.Invariant;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.spi.Feature;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Delivers what one incarnation of a user's protocol decides, or takes from a snapshot. */
final class Decisions {

  /** Large enough to avoid eviction, because clients are not notified of expired sessions here. */
  private static final int SESSIONS_MAX = 1 << 16;

  /** Length of the session id and sequence number that precede a client's packet. */
  private static final int REQUEST_BYTES = 2 * Long.BYTES;

  private final int node;
  private final ProtocolGroup group;
  private final ProgramHost host;
  private final Registers registers;
  private final HostSide hosts;
  private final @Nullable ClientReads reads;
  private final Executor whenDurable;

  /** What waits until the slots below its key are delivered. */
  private final NavigableMap<Long, List<Runnable>> awaiting = new TreeMap<>();

  private long deliveredBelow;

  /** Deduplicates decided requests. */
  private final Execution execution = new Execution(SESSIONS_MAX, null);

  private DecidedLog log;

  /** {@code whenDurable} runs an action once the member's earlier saves are durable. */
  Decisions(
      int node,
      ProtocolGroup group,
      ProgramHost host,
      Registers registers,
      HostSide hosts,
      @Nullable ClientReads reads,
      Executor whenDurable) {
    this.reads = reads;
    this.node = node;
    this.group = group;
    this.host = host;
    this.registers = registers;
    this.hosts = hosts;
    this.whenDurable = whenDurable;
    this.log = new DecidedLog(group.first);
  }

  /** A client's value, as the protocol gets it. */
  static byte[] request(Value value) {
    return ByteBuffer.allocate(REQUEST_BYTES + value.bytes().length)
        .putLong(value.session())
        .putLong(value.sequence())
        .put(value.bytes())
        .array();
  }

  private static Value value(byte[] request) {
    if (request.length == 0) {
      return Value.NOOP;
    }
    if (request.length < REQUEST_BYTES) {
      throw new IllegalArgumentException(
          "the decided value is not a client's request: " + request.length + " bytes");
    }
    ByteBuffer in = ByteBuffer.wrap(request);
    long session = in.getLong();
    long sequence = in.getLong();
    byte[] packet = new byte[in.remaining()];
    in.get(packet);
    return Value.of(session, sequence, packet);
  }

  long nextSlot() {
    return log.nextSlot;
  }

  void decide(long slot, byte[] request) {
    requireNext(slot);
    append(value(request), log.configuration);
  }

  void decideVoters(long slot, Set<Integer> voters) {
    requireNext(slot);
    List<Integer> sorted = voters.stream().sorted().toList();
    List<Integer> before = log.configuration.acceptors();
    if (!group.wasWanted(before, sorted)) {
      throw new BrokenRule(
          Invariant.VALIDITY
              .broken(
                  "node %s changed the voters in slot %s from %s to %s, which nobody asked for"
                      .formatted(node, slot, before, sorted))
              .by(node)
              .inSlot(slot));
    }
    Configuration next = log.configuration.next(sorted, sorted);
    Value change = Value.change(SessionId.OPERATOR, next.version(), ConfigurationFormat.of(next));
    host.submitted(change);
    append(change, next);
  }

  private void requireNext(long slot) {
    if (slot != log.nextSlot) {
      throw new IllegalStateException(
          "slot " + slot + " was decided, the next one is " + log.nextSlot);
    }
  }

  private void append(Value value, Configuration after) {
    DecidedLog longer = log.with(value, after, group.has(Feature.SNAPSHOTS));
    log = longer;
    whenDurable.execute(() -> deliver(longer));
  }

  byte[] snapshot() {
    host.snapshotTaken(log.nextSlot);
    return group.snapshot(log);
  }

  void restore(byte[] snapshot) {
    DecidedLog restored = group.log(snapshot);
    long from = log.nextSlot;
    if (restored == null) {
      throw new BrokenRule(
          Invariant.SNAPSHOTS_ARE_WHOLE
              .broken(
                  "node %s restored %s bytes that no member has taken as a snapshot"
                      .formatted(node, snapshot.length))
              .by(node));
    }
    if (restored.nextSlot < from) {
      throw new BrokenRule(
          Invariant.NO_WAY_BACK
              .broken(
                  "node %s restored a snapshot of the state before slot %s, but had decided slot %s"
                      .formatted(node, restored.nextSlot, from - 1))
              .by(node)
              .belowSlot(restored.nextSlot)
              .inSlot(from - 1));
    }
    log = restored;
    whenDurable.execute(() -> skip(from, restored));
  }

  /**
   * A snapshot may have reached a disk while the deliveries in it still waited for the sync. Slots
   * that nobody has delivered are therefore delivered now, and not skipped.
   */
  private void skip(long from, DecidedLog restored) {
    List<DecidedLog> slots = restored.from(from);
    int known = Math.clamp(group.deliveredBelow - from, 0, slots.size());
    if (known > 0) {
      host.installed(new Effect.Installed(from, from + known, digest(slots.get(known - 1))));
    }
    slots.subList(0, known).forEach(each -> feedHosts(each, execute(each)));
    slots.subList(known, slots.size()).forEach(this::deliver);
  }

  private void deliver(DecidedLog upTo) {
    Effect.Deliver decided = execute(upTo);
    group.deliveredBelow = Math.max(group.deliveredBelow, upTo.nextSlot);
    host.delivered(decided);
    if (upTo.value.isChange()) {
      host.reconfigured(new Effect.Reconfigured(upTo.configuration, upTo.nextSlot, true));
    }
    feedHosts(upTo, decided);
  }

  private Effect.Deliver execute(DecidedLog upTo) {
    Execution.Outcome outcome =
        upTo.value.isChange() ? Execution.Outcome.RECONFIGURED : execution.execute(upTo.value);
    if (reads != null && outcome == Execution.Outcome.EXECUTED) {
      reads.executed(upTo.value.bytes());
    }
    return new Effect.Deliver(upTo.nextSlot - 1, upTo.value, outcome, digest(upTo));
  }

  /** Runs an action once the slots below this one are delivered. */
  void whenDelivered(long slot, Runnable action) {
    awaiting.computeIfAbsent(slot, _ -> new ArrayList<>()).add(action);
    runDue();
  }

  private void runDue() {
    while (!awaiting.isEmpty() && awaiting.firstKey() <= deliveredBelow) {
      awaiting.pollFirstEntry().getValue().forEach(Runnable::run);
    }
  }

  /** Without snapshots there is no state to compare. */
  private long digest(DecidedLog upTo) {
    return group.has(Feature.SNAPSHOTS) ? upTo.digest : 0;
  }

  /** As with Paxos, service hosts do not get a slot again after a restart. */
  private void feedHosts(DecidedLog upTo, Effect.Deliver decided) {
    boolean isNew = decided.slot() >= registers.get(Registers.Places.NEXT_SLOT);
    if (isNew) {
      registers.set(Registers.Places.NEXT_SLOT, decided.slot() + 1);
    }
    hosts.delivered(decided, isNew);
    if (isNew && upTo.value.isChange()) {
      hosts.configure(upTo.configuration);
    }
    deliveredBelow = upTo.nextSlot;
    runDue();
  }
}
