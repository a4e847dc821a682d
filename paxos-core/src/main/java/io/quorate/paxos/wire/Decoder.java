package io.quorate.paxos.wire;

import static io.quorate.paxos.wire.Layout.i32;
import static io.quorate.paxos.wire.Layout.i64;
import static io.quorate.paxos.wire.Layout.u16;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.message.SnapshotName;
import io.quorate.paxos.wire.Decoded.Malformed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Decodes messages of wire versions 1 to 3. Frames are hostile: any bytes give a message or a
 * {@link Malformed}, never an exception. Bytes beyond the declared length are padding and ignored.
 */
public final class Decoder {

  private Decoder() {}

  /**
   * Reads a message.
   *
   * @param etherType from the Ethernet header
   * @param bytes the frame
   * @param at where the header begins
   * @param end where the frame ends, at most {@code bytes.length}
   */
  public static Decoded decode(int etherType, byte[] bytes, int at, int end) {
    EtherType type = EtherType.of(etherType);
    if (type == null) {
      return new Malformed("not a Quorate EtherType");
    }
    Malformed wrong = FrameCheck.header(type, bytes, at, end);
    return wrong == null ? body(type, bytes, at) : wrong;
  }

  /**
   * The unchecked group id of a frame, for a host with several groups; −1 if the frame is too
   * short.
   *
   * @param at where the header begins
   * @param end where the frame ends
   */
  public static int group(byte[] bytes, int at, int end) {
    return end - at < Layout.HEADER_BYTES ? -1 : u16(bytes, at + Layout.GROUP);
  }

  private static Decoded body(EtherType type, byte[] bytes, int at) {
    int valueBytes = Layout.valueBytes(bytes, at);
    Incarnations known = Vectors.read(bytes, at);
    if (known == null || (known.size() != 0 && !FrameCheck.isCounted(type))) {
      return new Malformed("incarnations truncated, not ascending, or not allowed here");
    }
    Malformed wrong = FrameCheck.content(type, bytes, at, known);
    if (wrong != null) {
      return wrong;
    }
    long slot = i64(bytes, at + Layout.SLOT);
    return switch (type) {
      case JOIN -> join(type, bytes, at, slot);
      case ACCEPT ->
          frame(
              type,
              bytes,
              at,
              new Message.Accept(
                  ballot(bytes, at), slot, value(bytes, at), Layout.isLean(bytes, at)));
      case LEARN -> frame(type, bytes, at, new Message.Learn(ballot(bytes, at), slot, known));
      case TRUST -> trust(type, bytes, at, slot);
      case ACK -> ack(type, bytes, at, slot, known);
      case CANVASS ->
          frame(
              type,
              bytes,
              at,
              new Message.Canvass(ballot(bytes, at), i32(bytes, at + Layout.RULES)));
      case SUPPORT -> frame(type, bytes, at, new Message.Support(ballot(bytes, at)));
      case PREPARE -> prepare(type, bytes, at, slot);
      case HANDOVER -> frame(type, bytes, at, new Message.HandOver(ballot(bytes, at), slot));
      case PROMISE -> promise(type, bytes, at, known);
      case CLIENT -> frame(type, bytes, at, new Message.Client(value(bytes, at)));
      case READ -> frame(type, bytes, at, new Message.Read(value(bytes, at)));
      case REPLY -> frame(type, bytes, at, new Message.Reply(value(bytes, at)));
      case NACK -> frame(type, bytes, at, new Message.Nack(ballot(bytes, at)));
      case REPAIR -> repair(type, bytes, at, slot);
      case CHOSEN -> frame(type, bytes, at, new Message.Chosen(slot, value(bytes, at)));
      case REFUSAL -> refusal(type, bytes, at, valueBytes);
      case PIECE, FETCH -> snapshot(type, bytes, at, slot, valueBytes);
      case RECOVER ->
          frame(
              type,
              bytes,
              at,
              new Message.Recover(
                  slot, i32(bytes, at + Layout.RULES), i32(bytes, at + Layout.NONCE)));
      case RECOVERED -> recovered(type, bytes, at, slot, known);
      case CUSTOM -> {
        long named = i32(bytes, at + Layout.HAS_SLOT) == 0 ? Message.Custom.NO_SLOT : slot;
        long number = i64(bytes, at + Layout.AUX);
        yield frame(type, bytes, at, new Message.Custom(named, number, value(bytes, at)));
      }
    };
  }

  private static Decoded frame(EtherType type, byte[] bytes, int at, Message message) {
    return new Decoded.Frame(
        new Envelope(
            u16(bytes, at + Layout.GROUP),
            ClusterField.read(type, bytes, at),
            u16(bytes, at + Layout.SENDER),
            i32(bytes, at + Layout.INCARNATION),
            message));
  }

  private static Ballot ballot(byte[] bytes, int at) {
    return new Ballot(i32(bytes, at + Layout.ROUND), u16(bytes, at + Layout.NODE));
  }

  private static Value value(byte[] bytes, int at) {
    if (Layout.hasFlag(bytes, at, Layout.FLAG_NOOP)) {
      return Objects.requireNonNull(Layout.noop(bytes, at, i64(bytes, at + Layout.SEQUENCE)));
    }
    int from = Layout.valueAt(bytes, at);
    byte[] own = Arrays.copyOfRange(bytes, from, from + Layout.valueBytes(bytes, at));
    long session = i64(bytes, at + Layout.SESSION);
    long sequence = i64(bytes, at + Layout.SEQUENCE);
    if (Layout.hasFlag(bytes, at, Layout.FLAG_CHANGE)) {
      return Value.change(session, sequence, own);
    }
    return Layout.hasFlag(bytes, at, Layout.FLAG_BATCH)
        ? Value.batch(own)
        : Value.of(session, sequence, own);
  }

  /** A ballot of node 0 means that the JOIN describes no store. */
  private static Decoded join(EtherType type, byte[] bytes, int at, long slot) {
    Ballot promised = ballot(bytes, at);
    int last = i32(bytes, at + Layout.LAST_VALUE);
    int rules = i32(bytes, at + Layout.JOIN_RULES);
    long votedBelow = i64(bytes, at + Layout.VOTED_BELOW);
    return votedBelow < 0
        ? new Malformed("slot out of range")
        : frame(
            type,
            bytes,
            at,
            promised.node() == 0
                ? new Message.Join(slot, last, 0, null, rules, 0)
                : new Message.Join(
                    slot, last, votedBelow, promised, rules, i32(bytes, at + Layout.NONCE)));
  }

  private static Decoded trust(EtherType type, byte[] bytes, int at, long slot) {
    long watermark = i64(bytes, at + Layout.AUX);
    long round = i64(bytes, at + Layout.READ_ROUND);
    if (watermark < 0 || round < 0) {
      return new Malformed("watermark or read round out of range");
    }
    int rules = i32(bytes, at + Layout.RULES);
    return frame(
        type, bytes, at, new Message.Trust(ballot(bytes, at), slot, watermark, round, rules));
  }

  private static Decoded ack(EtherType type, byte[] bytes, int at, long slot, Incarnations known) {
    long field = i64(bytes, at + Layout.READ_ROUND);
    boolean pledged = (field & Layout.NOT_PLEDGED) == 0;
    long round = field & ~Layout.NOT_PLEDGED;
    return round == 0 && !pledged
        ? new Malformed("lease refused without a read round")
        : frame(
            type,
            bytes,
            at,
            new Message.Ack(
                ballot(bytes, at), slot, round, pledged, known, Layout.isLean(bytes, at)));
  }

  private static Decoded prepare(EtherType type, byte[] bytes, int at, long slot) {
    long aux = i64(bytes, at + Layout.AUX);
    long before = aux ^ Layout.HANDED_OVER;
    if (aux != 0 && (before < 0 || before >= Layout.HANDED_OVER)) {
      return new Malformed("invalid handed-over ballot");
    }
    Ballot handedOver = aux == 0 ? null : Ballot.ofPacked(before);
    return frame(
        type,
        bytes,
        at,
        new Message.Prepare(ballot(bytes, at), slot, handedOver, i32(bytes, at + Layout.RULES)));
  }

  private static Decoded snapshot(EtherType type, byte[] bytes, int at, long slot, int length) {
    int total = i32(bytes, at + Layout.SNAPSHOT_BYTES);
    long offset = i64(bytes, at + Layout.AUX);
    if (slot < 1 || total < 1 || offset < 0 || offset >= total) {
      return new Malformed("an empty snapshot, or an offset beyond its end");
    }
    SnapshotName name = new SnapshotName(slot, total, i32(bytes, at + Layout.SNAPSHOT_CHECKSUM));
    if (type == EtherType.FETCH) {
      return frame(type, bytes, at, new Message.Fetch(name, (int) offset));
    }
    if (length < 1 || length > total - offset) {
      return new Malformed("a piece lies outside its snapshot");
    }
    int from = Layout.valueAt(bytes, at);
    byte[] piece = Arrays.copyOfRange(bytes, from, from + length);
    return frame(type, bytes, at, new Message.Piece(name, (int) offset, piece));
  }

  private static Decoded repair(EtherType type, byte[] bytes, int at, long slot) {
    long count = i64(bytes, at + Layout.AUX);
    return count < 1 || count > 0xFFFF
        ? new Malformed("repair count out of range")
        : frame(type, bytes, at, new Message.Repair(slot, (int) count));
  }

  private static Decoded refusal(EtherType type, byte[] bytes, int at, int valueBytes) {
    long aux = i64(bytes, at + Layout.AUX);
    Reason reason = reason((int) aux & 0xFFFF);
    if (aux >>> 32 != 0 || reason == null) {
      return new Malformed("refusal with an unknown field or reason");
    }
    boolean expired = reason == Reason.EXPIRED;
    if (valueBytes != (expired ? Layout.HORIZON_BYTES : 0)) {
      return new Malformed("a refusal with a missing or unexpected horizon");
    }
    return frame(
        type,
        bytes,
        at,
        new Message.Refusal(
            i64(bytes, at + Layout.SESSION),
            i64(bytes, at + Layout.SEQUENCE),
            reason,
            (int) (aux >>> 16),
            expired ? i64(bytes, at + Layout.HEADER_BYTES) : 0));
  }

  private static @Nullable Reason reason(int code) {
    for (Reason reason : Reason.values()) {
      if (reason.code() == code) {
        return reason;
      }
    }
    return null;
  }

  private static Decoded promise(EtherType type, byte[] bytes, int at, Incarnations known) {
    long fromSlot = i64(bytes, at + Layout.SLOT);
    List<Vote> votes = new ArrayList<>();
    Malformed wrong = VoteList.read(bytes, at, MessageSizes.of(known), fromSlot, votes);
    if (wrong != null) {
      return wrong;
    }
    long nextSlot = ClusterField.nextPage(bytes, at, votes);
    if (nextSlot <= (votes.isEmpty() ? fromSlot - 1 : votes.getLast().slot())) {
      return new Malformed("the next page would begin before the end of this one");
    }
    long watermark = i64(bytes, at + Layout.WATERMARK);
    long heldFrom = i64(bytes, at + Layout.HELD_FROM);
    if (watermark < 0 || heldFrom < 0) {
      return new Malformed("watermark or first held slot out of range");
    }
    boolean last = Layout.hasFlag(bytes, at, Layout.FLAG_LAST);
    return frame(
        type,
        bytes,
        at,
        new Message.Promise(
            ballot(bytes, at), fromSlot, votes, nextSlot, last, watermark, heldFrom, known));
  }

  private static Decoded recovered(
      EtherType type, byte[] bytes, int at, long fromSlot, Incarnations known) {
    List<Vote> votes = new ArrayList<>();
    long votesFrom = fromSlot == Message.Recovered.TO_JOIN ? 0 : fromSlot;
    Malformed wrong = VoteList.read(bytes, at, MessageSizes.of(known), votesFrom, votes);
    if (wrong != null) {
      return wrong;
    }
    long watermark = i64(bytes, at + Layout.WATERMARK);
    long deliveredBelow = i64(bytes, at + Layout.HELD_FROM);
    if (watermark < 0 || deliveredBelow < 0) {
      return new Malformed("watermark or delivered slot out of range");
    }
    int asked = i32(bytes, at + Layout.NONCE);
    boolean last = Layout.hasFlag(bytes, at, Layout.FLAG_LAST);
    if (!last && votes.isEmpty()) {
      return new Malformed("a page without votes that is not the last");
    }
    Ballot promised = ballot(bytes, at);
    return frame(
        type,
        bytes,
        at,
        new Message.Recovered(
            asked, promised, fromSlot, votes, last, watermark, deliveredBelow, known));
  }
}
