package io.quorate.node.commands;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.RequestId;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.node.engine.Formats;
import io.quorate.node.membership.GroupIdentity;
import io.quorate.node.membership.Roster;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.StateMachine;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the log determines: the user's machine, sessions, results, roster, format and
 * term.
 */
public final class ReplicatedState {

  /** Is told of each batch that is executed. A null result is one that is no longer known. */
  @FunctionalInterface
  public interface Observer {
    void executed(RequestId first, List<byte @Nullable []> results);

    /** Is told of a batch that has come before an earlier one of its session. */
    default void skipped(RequestId first) {}
  }

  private static final byte[] ACCEPTED = new byte[0];
  private static final byte[] WRONG_TERM = new byte[0];

  private final StateMachine machine;
  private final int supportedFormat;
  private ExecutedCommands sessions = new ExecutedCommands();
  private ResultCache results = new ResultCache();
  private Roster roster;
  private LeaderTerm term = new LeaderTerm();
  private int format;
  private long nextSlot;
  private boolean asksToCompare;

  public ReplicatedState(StateMachine machine, GroupIdentity identity, int supportedFormat) {
    this.machine = machine;
    this.supportedFormat = supportedFormat;
    this.roster = new Roster(identity.founders(), new TreeMap<>());
    this.format = Formats.require(identity.format(), supportedFormat);
  }

  /** Every slot below this one is applied. */
  public long nextSlot() {
    return nextSlot;
  }

  public Roster roster() {
    return roster;
  }

  public int format() {
    return format;
  }

  public LeaderTerm term() {
    return term;
  }

  /** True if the slot that was applied last holds a {@link Command.Compare}. */
  public boolean asksToCompare() {
    return asksToCompare;
  }

  public ExecutedCommands sessions() {
    return sessions;
  }

  ResultCache results() {
    return results;
  }

  /** Applies the value of the next slot. */
  public void apply(Value value, Observer observer) {
    asksToCompare = false;
    if (!value.isChange() && value.length() > 0) {
      if (format >= Formats.THIRD) {
        term.enter(nextSlot, value.session());
      }
      ByteReader in = new ByteReader(value.bytes());
      while (in.hasRemaining()) {
        Batch batch = Batch.read(in);
        if (batch.isNote()) {
          execute(batch.commands().getFirst());
        } else {
          execute(batch, observer);
        }
      }
      sessions.evict();
    }
    nextSlot += value.slots();
  }

  /** Skips a repeated batch, and one that follows a lost batch: its sender will repeat both. */
  private void execute(Batch batch, Observer observer) {
    RequestId first = batch.first();
    ExecutedCommands.Session session = sessions.use(first, nextSlot);
    if (session == null || session.nextSequence != first.sequence()) {
      if (session != null && session.nextSequence < first.sequence()) {
        observer.skipped(first);
      }
      return;
    }
    batch.answered().forEach(sequence -> results.remove(first.session(), sequence));
    List<byte @Nullable []> answers = new ArrayList<>(batch.commands().size());
    for (Command command : batch.commands()) {
      long sequence = session.nextSequence++;
      boolean wasRetried = !session.retried.isEmpty() && session.retried.remove(sequence);
      answers.add(wasRetried ? results.find(Batch.after(first, answers.size())) : execute(command));
    }
    results.put(first.session(), first.sequence(), answers);
    observer.executed(first, answers);
  }

  private byte @Nullable [] execute(Command command) {
    return switch (command) {
      case Command.Apply(byte[] bytes) -> applyToMachine(bytes);
      case Command.Retry(RequestId original, byte[] bytes) -> retry(original, bytes);
      case Command.Change change -> change(change);
      case Command.Upgrade(int next) -> {
        format = Formats.require(Math.max(format, next), supportedFormat);
        yield ACCEPTED;
      }
      case Command.Claim(long session) ->
          term.isLedBy(session)
              ? new ByteWriter().putLong(term.firstSlot()).toByteArray()
              : WRONG_TERM;
      case Command.ApplyInTerm(long expected, byte[] bytes) ->
          expected == term.firstSlot() ? afterOneByte(applyToMachine(bytes)) : WRONG_TERM;
      case Command.Clock reading -> {
        term.advance(reading);
        yield ACCEPTED;
      }
      case Command.Compare _ -> {
        asksToCompare = true;
        yield ACCEPTED;
      }
    };
  }

  /** Results are kept, and a machine may reuse its array. */
  private byte[] applyToMachine(byte[] command) {
    byte[] result =
        machine instanceof StampedStateMachine stamped
            ? stamped.apply(command, new Stamp(nextSlot, term.timeMs()))
            : machine.apply(command);
    return Objects.requireNonNull(result, "StateMachine.apply returned null").clone();
  }

  private static byte[] afterOneByte(byte[] result) {
    return ByteBuffer.allocate(1 + result.length).put(1, result).array();
  }

  private byte @Nullable [] retry(RequestId original, byte[] command) {
    ExecutedCommands.Session session = sessions.use(original, nextSlot);
    if (session == null
        || original.sequence() < session.nextSequence
        || !session.retried.add(original.sequence())) {
      return results.find(original);
    }
    byte[] result = applyToMachine(command);
    List<byte @Nullable []> kept = new ArrayList<>(1);
    kept.add(result);
    results.put(original.session(), original.sequence(), kept);
    return result;
  }

  private byte[] change(Command.Change change) {
    String objection = roster.objection(change);
    if (objection != null) {
      return objection.getBytes(UTF_8);
    }
    roster = roster.after(change);
    return ACCEPTED;
  }

  /** Continues the slots, the time and the sessions of the group that a backup was made of. */
  public void beginAt(long slot, long timeMs, ExecutedCommands executed) {
    nextSlot = slot;
    term = LeaderTerm.at(timeMs);
    sessions = executed;
  }

  /** Encodes all but the user's machine. */
  public byte[] save() {
    ByteWriter out = new ByteWriter().putByte(format);
    roster.write(out);
    sessions.write(out);
    results.write(out);
    if (format >= Formats.THIRD) {
      term.write(out);
    }
    return out.toByteArray();
  }

  /** Continues from a snapshot, whose machine state the caller has restored. */
  public void restore(long slot, byte[] saved) {
    ByteReader in = new ByteReader(saved);
    format = Formats.require(in.getByte(), supportedFormat);
    roster = Roster.read(in);
    sessions = ExecutedCommands.read(in);
    results = ResultCache.read(in);
    term = format >= Formats.THIRD ? LeaderTerm.read(in) : new LeaderTerm();
    in.requireEnd();
    nextSlot = slot;
  }
}
