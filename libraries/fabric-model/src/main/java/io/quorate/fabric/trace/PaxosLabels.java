package io.quorate.fabric.trace;

import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import io.quorate.spi.Traceable;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes Paxos for timelines. Frames are whole Ethernet frames. */
public final class PaxosLabels implements Traceable {
  /** The note of a leader that answers a read without asking the others. */
  public static final String BY_LEASE = "relies on its lease";

  private static final int VOTES_SHOWN = 3;
  private static final int ROUND_COUNT_BITS = 16;

  private final Supplier<Replica> replica;
  private final Function<Value, String> values;

  /** The state is asked for after every step, and hardly ever changes. */
  private @Nullable State last;

  private String lastText = "";

  private record State(
      Ballot promised,
      int trusted,
      boolean isHandingOver,
      Incarnations known,
      String evictions,
      @Nullable String trouble) {

    /** Several times as fast as {@code equals} until the optimizing compiler has run. */
    boolean isLike(State other) {
      return promised.compareTo(other.promised) == 0
          && trusted == other.trusted
          && isHandingOver == other.isHandingOver
          && Objects.equals(known, other.known)
          && evictions.equals(other.evictions)
          && Objects.equals(trouble, other.trouble);
    }

    String text() {
      return "promised "
          + promised
          + (trusted == 0 ? "" : ", trusts node " + trusted)
          + (isHandingOver ? ", handing over" : "")
          + PaxosLabels.known(known)
          + (evictions.isEmpty() ? "" : ", " + evictions)
          + (trouble == null ? "" : ", " + trouble);
    }
  }

  /**
   * @param replica the member's current replica
   * @param values names a value
   */
  public PaxosLabels(Supplier<Replica> replica, Function<Value, String> values) {
    this.replica = replica;
    this.values = values;
  }

  @Override
  public String role() {
    Replica now = replica.get();
    if (now.isRecovering()) {
      return "recovering";
    }
    return now.isLeader() ? "leader" : now.isCandidate() ? "candidate" : "follower";
  }

  @Override
  public String state() {
    Replica now = replica.get();
    State state =
        new State(
            now.promised(),
            now.isLeader() ? 0 : now.trusted(),
            now.isHandingOver(),
            now.incarnations(),
            now.describeEvictions(),
            now.trouble());
    if (last == null || !last.isLike(state)) {
      last = state;
      lastText = state.text();
    }
    return lastText;
  }

  @Override
  public long slot(byte[] frame) {
    return PaxosFrame.read(frame) instanceof Decoded.Frame read
        ? slot(read.envelope().message())
        : NO_SLOT;
  }

  @Override
  public String describe(byte[] frame) {
    if (!(PaxosFrame.read(frame) instanceof Decoded.Frame read)) {
      return "a malformed frame";
    }
    return text(read.envelope().message());
  }

  /** What {@link #describe(byte[])} says of the frame of this message. */
  public String text(Message message) {
    return describe(message, values);
  }

  /** For a violation's text, in which a value is known by its session and sequence. */
  public static String describe(Message message) {
    return describe(
        message,
        value ->
            value.isNoop()
                ? noop(value)
                : Long.toHexString(value.session()) + ":" + value.sequence());
  }

  /** The name of a no-op, with the length of a range. */
  public static String noop(Value noop) {
    return noop.isRange() ? "no-op for " + noop.slots() + " slots" : "no-op";
  }

  /** As {@link #describe(Message)}, with these names for values. */
  public static String describe(Message message, Function<Value, String> values) {
    String content = content(message, values);
    return EtherType.of(message) + (content.isEmpty() ? "" : " [" + content + "]");
  }

  private static String content(Message message, Function<Value, String> values) {
    return switch (message) {
      case Message.Accept m -> proposal(m.slot(), m.ballot(), values.apply(m.value()));
      case Message.Learn m -> "slot " + m.slot() + ", ballot " + m.ballot() + known(m.known());
      case Message.Chosen m -> "slot " + m.slot() + " = " + values.apply(m.value());
      case Message.Repair m -> "from slot " + m.fromSlot();
      case Message.Prepare m ->
          "ballot %s, from slot %s".formatted(m.ballot(), m.fromSlot())
              + (m.handedOver() == null ? "" : ", handed over by " + m.handedOver());
      case Message.Promise m ->
          "ballot "
              + m.ballot()
              + ", "
              + page(m.fromSlot(), m.votes(), m.last(), values)
              + forgotten(m);
      case Message.Trust m ->
          "ballot %s, chosen below slot %s, watermark %s%s"
              .formatted(m.ballot(), m.chosenBelow(), m.watermark(), round(m.round()));
      case Message.Ack m ->
          "ballot %s, delivered below slot %s%s%s"
              .formatted(
                  m.ballot(),
                  m.deliveredBelow(),
                  round(m.round()),
                  m.pledged() ? "" : ", no lease");
      case Message.Piece m ->
          "snapshot before slot %s, bytes %s to %s of %s"
              .formatted(
                  m.snapshot().slot(),
                  m.offset(),
                  m.offset() + m.bytes().length,
                  m.snapshot().totalBytes());
      case Message.Fetch m -> "snapshot before slot " + slot(m) + ", from byte " + m.offset();
      case Message.Custom m -> m.value().length() + " bytes";
      case Message.HandOver m -> "ballot " + m.ballot() + ", delivered below slot " + slot(m);
      case Message.Recover m -> "from slot " + m.fromSlot();
      case Message.Recovered m -> recovered(m, values);
      case Message.Canvass m -> "pre-vote for ballot " + m.ballot();
      case Message.Support m -> "pre-vote for ballot " + m.ballot();
      case Message.Join m -> "delivered below slot " + m.deliveredBelow();
      case Message.Nack m -> "promised " + m.promised();
      case Message.Refusal m -> m.reason().name();
      case Message.Client m -> values.apply(m.value());
      case Message.Read m -> values.apply(m.query());
      case Message.Reply m -> values.apply(m.result());
    };
  }

  private static String recovered(Message.Recovered answer, Function<Value, String> values) {
    boolean toJoin = answer.fromSlot() == Message.Recovered.TO_JOIN;
    return "promised %s, delivered below slot %s, %s%s"
        .formatted(
            answer.promised(),
            answer.deliveredBelow(),
            toJoin
                ? "answers JOIN"
                : page(answer.fromSlot(), answer.votes(), answer.last(), values),
            known(answer.known()));
  }

  private static String proposal(long slot, Ballot ballot, String value) {
    return "slot " + slot + " = " + value + ", ballot " + ballot;
  }

  private static String page(
      long fromSlot, List<Message.Vote> votes, boolean last, Function<Value, String> values) {
    String more = last ? "" : ", more to come";
    if (votes.isEmpty()) {
      return "no votes from slot " + fromSlot + " on" + more;
    }
    String shown =
        votes.stream()
            .limit(VOTES_SHOWN)
            .map(v -> "slot " + v.slot() + " = " + values.apply(v.value()) + " in " + v.ballot())
            .collect(Collectors.joining(", ", "voted ", ""));
    int others = votes.size() - VOTES_SHOWN;
    String rest = others > 0 ? " and " + others + " more up to slot " + votes.getLast().slot() : "";
    return shown + rest + more;
  }

  private static String forgotten(Message.Promise promise) {
    boolean hides = promise.heldFrom() > promise.fromSlot();
    return (hides ? ", has forgotten votes below slot " + promise.heldFrom() : "")
        + known(promise.known());
  }

  /** A round of heartbeats is the leader's tick, and a count within that tick. */
  private static String round(long round) {
    long count = round & ((1L << ROUND_COUNT_BITS) - 1);
    return round == 0
        ? ""
        : ", heartbeat of tick " + (round >>> ROUND_COUNT_BITS) + (count == 0 ? "" : "+" + count);
  }

  private static String known(Incarnations known) {
    return known.size() == 0 ? "" : ", incarnations " + known;
  }

  /** Takes the place of {@link #describeRecord}: decoding needs the offset in the log. */
  public String describe(StoreRecord record) {
    return switch (record) {
      case StoreRecord.Started r -> "start " + Integer.toUnsignedString(r.incarnation());
      case StoreRecord.Promised r -> "promise " + r.ballot();
      case StoreRecord.Voted r ->
          "vote [" + proposal(r.slot(), r.ballot(), values.apply(r.value())) + "]";
      case StoreRecord.Delivered(long slot, @Nullable Value value) ->
          "decision [slot "
              + slot
              + " = "
              + (value == null ? "its own vote" : values.apply(value))
              + "]";
      case StoreRecord.Checkpoint r ->
          "checkpoint [before slot %s, promised %s, %s]"
              .formatted(r.nextSlot(), r.promised(), held(r.held()));
    };
  }

  private static String held(List<StoreRecord.Held> held) {
    List<StoreRecord.Held> votes = held.stream().filter(each -> each.voted() != null).toList();
    return votes.isEmpty()
        ? "no votes"
        : "votes in slots " + votes.getFirst().slot() + " to " + votes.getLast().slot();
  }

  /** The text of a delivery's event. */
  public static String delivery(Execution.Outcome outcome) {
    return switch (outcome) {
      case EXECUTED -> "delivered: executed";
      case REPEATED -> "delivered: repeated";
      case STALE -> "delivered: stale";
      case EXPIRED -> "delivered: expired";
      case NOOP -> "delivered: no-op";
      case RECONFIGURED -> "delivered: configuration changed";
      case REJECTED -> "delivered: change refused";
    };
  }

  /** The request or reply that a message carries, or null. */
  public static @Nullable Value value(Message message) {
    return switch (message) {
      case Message.Client m -> m.value();
      case Message.Read m -> m.query();
      case Message.Accept m -> m.value();
      case Message.Chosen m -> m.value();
      case Message.Reply m -> m.result();
      default -> null;
    };
  }

  /** The slot of a message, or the one from which it counts. */
  public static long slot(Message message) {
    return switch (message) {
      case Message.Accept m -> m.slot();
      case Message.Learn m -> m.slot();
      case Message.Chosen m -> m.slot();
      case Message.Repair m -> m.fromSlot();
      case Message.Prepare m -> m.fromSlot();
      case Message.Promise m -> m.fromSlot();
      case Message.Trust m -> m.chosenBelow();
      case Message.Ack m -> m.deliveredBelow();
      case Message.Piece m -> m.snapshot().slot();
      case Message.Fetch m -> m.snapshot().slot();
      case Message.HandOver m -> m.deliveredBelow();
      case Message.Custom m -> m.slot();
      case Message.Recover m -> m.fromSlot();
      case Message.Recovered m -> m.deliveredBelow();
      case Message.Canvass m -> NO_SLOT;
      case Message.Support m -> NO_SLOT;
      case Message.Client m -> NO_SLOT;
      case Message.Read m -> NO_SLOT;
      case Message.Join m -> NO_SLOT;
      case Message.Nack m -> NO_SLOT;
      case Message.Refusal m -> NO_SLOT;
      case Message.Reply m -> NO_SLOT;
    };
  }

  /** The ballot of a message as {@code round.node}, or empty. */
  public static String ballot(Message message) {
    Ballot ballot =
        switch (message) {
          case Message.Accept m -> m.ballot();
          case Message.Learn m -> m.ballot();
          case Message.Prepare m -> m.ballot();
          case Message.Promise m -> m.ballot();
          case Message.Trust m -> m.ballot();
          case Message.Nack m -> m.promised();
          case Message.Ack m -> m.ballot();
          case Message.HandOver m -> m.ballot();
          case Message.Canvass m -> m.ballot();
          case Message.Support m -> m.ballot();
          case Message.Piece m -> null;
          case Message.Custom m -> null;
          case Message.Fetch m -> null;
          case Message.Recovered m -> m.promised();
          case Message.Recover m -> null;
          case Message.Chosen m -> null;
          case Message.Repair m -> null;
          case Message.Client m -> null;
          case Message.Read m -> null;
          case Message.Join m -> null;
          case Message.Refusal m -> null;
          case Message.Reply m -> null;
        };
    return ballot == null ? "" : ballot.toString();
  }
}
