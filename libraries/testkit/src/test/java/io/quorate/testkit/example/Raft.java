package io.quorate.testkit.example;

import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Raft (Ongaro and Ousterhout, USENIX ATC 2014), with one entry in each message and no snapshots.
 * An entry's slot is its position in the log, from 0.
 */
public final class Raft implements OrderingProtocol {
  /** The end of a log, by which a voter compares a candidate's log with its own. */
  public record LogEnd(int lastTerm, int length) {}

  /** The election restriction of section 5.4.1. */
  public static final Comparator<LogEnd> UP_TO_DATE =
      Comparator.comparingInt(LogEnd::lastTerm).thenComparingInt(LogEnd::length);

  private static final int HEARTBEAT_TICKS = 50;
  private static final int ELECTION_TICKS = 200;
  private static final int IN_FLIGHT_MAX = 16;
  private static final byte[] NO_OP = {};

  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  private enum Type {
    REQUEST_VOTE,
    VOTE,
    HEARTBEAT,
    APPEND,
    APPENDED,
    REJECTED,
    SAVED_VOTE,
    SAVED_ENTRY
  }

  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared.
  private record Entry(int term, byte[] request) {}

  /**
   * A message or a saved record.
   *
   * @param index a slot, a log's length, or the member voted for
   * @param termBefore the term of the entry before that index
   */
  @SuppressWarnings("EnumOrdinal") // Nothing outlives a run.
  private record Frame(Type type, int term, int index, int termBefore, int committed, Entry entry) {
    Frame(Type type, int term, int index, int termBefore) {
      this(type, term, index, termBefore, 0, new Entry(0, NO_OP));
    }

    static Frame of(byte[] bytes) {
      ByteBuffer in = ByteBuffer.wrap(bytes);
      return new Frame(
          Type.values()[in.get()],
          in.getInt(),
          in.getInt(),
          in.getInt(),
          in.getInt(),
          new Entry(in.getInt(), Arrays.copyOfRange(bytes, in.position(), bytes.length)));
    }

    byte[] bytes() {
      ByteBuffer out = ByteBuffer.allocate(1 + 5 * Integer.BYTES + entry.request().length);
      out.put((byte) type.ordinal()).putInt(term).putInt(index).putInt(termBefore);
      return out.putInt(committed).putInt(entry.term()).put(entry.request()).array();
    }
  }

  private final Comparator<LogEnd> better;
  private final List<Entry> log = new ArrayList<>();
  private final BitSet voters = new BitSet();
  private @Nullable ProtocolNode node;
  private Role role = Role.FOLLOWER;
  private int term;
  private int votedFor;
  private int followed;
  private int committed;
  private int ticksLeft;
  private int[] sent = {};
  private int[] matched = {};

  /** A member votes only for a candidate whose log is at least as good as its own by this order. */
  public Raft(Comparator<LogEnd> better) {
    this.better = better;
  }

  private ProtocolNode node() {
    return Objects.requireNonNull(node);
  }

  @Override
  public void start(ProtocolNode started, List<byte[]> saved) {
    node = started;
    for (byte[] bytes : saved) {
      Frame record = Frame.of(bytes);
      if (record.type() == Type.SAVED_VOTE) {
        term = record.term();
        votedFor = record.index();
      } else {
        put(record.index(), record.entry());
      }
    }
    restartTimer();
  }

  private void restartTimer() {
    ticksLeft = ELECTION_TICKS + node().random().nextInt(ELECTION_TICKS);
  }

  @Override
  public void tick() {
    if (--ticksLeft > 0) {
      return;
    }
    if (role == Role.LEADER) {
      ticksLeft = HEARTBEAT_TICKS;
      others().forEach(peer -> send(peer, append(Type.HEARTBEAT, sent[peer], new Entry(0, NO_OP))));
      return;
    }
    role = Role.CANDIDATE;
    saveVote(term + 1, node().id());
    restartTimer();
    voters.clear();
    voters.set(node().id());
    Frame request = new Frame(Type.REQUEST_VOTE, term, log.size(), termBefore(log.size()));
    others().forEach(peer -> send(peer, request));
  }

  @Override
  public void receive(int from, byte[] bytes) {
    if (from == ProtocolNode.CLIENT) {
      if (role == Role.LEADER) {
        propose(bytes);
      }
      return;
    }
    Frame frame = Frame.of(bytes);
    if (frame.term() > term) {
      role = Role.FOLLOWER;
      saveVote(frame.term(), 0);
    } else if (frame.term() < term) {
      if (frame.type() == Type.HEARTBEAT) {
        send(from, new Frame(Type.REJECTED, term, 0, 0));
      }
      return;
    }
    switch (frame.type()) {
      case REQUEST_VOTE -> onRequestVote(from, frame);
      case VOTE -> onVote(from);
      case HEARTBEAT, APPEND -> onAppend(from, frame);
      case APPENDED, REJECTED -> onAnswer(from, frame);
      case SAVED_VOTE, SAVED_ENTRY -> throw new AssertionError("records are not sent");
    }
  }

  private void onRequestVote(int from, Frame request) {
    LogEnd own = new LogEnd(termBefore(log.size()), log.size());
    LogEnd candidates = new LogEnd(request.termBefore(), request.index());
    if ((votedFor == 0 || votedFor == from) && better.compare(candidates, own) >= 0) {
      saveVote(term, from);
      restartTimer();
      send(from, new Frame(Type.VOTE, term, 0, 0));
    }
  }

  private void onVote(int from) {
    voters.set(from);
    if (role == Role.CANDIDATE && voters.cardinality() > node().members() / 2) {
      role = Role.LEADER;
      ticksLeft = HEARTBEAT_TICKS;
      sent = new int[node().members() + 1];
      matched = new int[node().members() + 1];
      Arrays.fill(sent, log.size());
      followed = node().id();
      node().follow(followed, term);
      propose(NO_OP);
    }
  }

  private void propose(byte[] request) {
    store(log.size(), new Entry(term, request));
    matched[node().id()] = log.size();
    others().forEach(this::replicate);
  }

  private void replicate(int peer) {
    int end = Math.min(log.size(), sent[peer] + IN_FLIGHT_MAX);
    for (; sent[peer] < end; sent[peer]++) {
      send(peer, append(Type.APPEND, sent[peer], log.get(sent[peer])));
    }
  }

  private Frame append(Type type, int slot, Entry entry) {
    return new Frame(type, term, slot, termBefore(slot), committed, entry);
  }

  private void onAppend(int from, Frame frame) {
    role = Role.FOLLOWER;
    restartTimer();
    int end = frame.index();
    if (followed != from) {
      followed = from;
      node().follow(from, term);
    }
    if (end > log.size() || termBefore(end) != frame.termBefore()) {
      if (frame.type() == Type.HEARTBEAT) {
        send(from, new Frame(Type.REJECTED, term, committed, 0));
      }
      return;
    }
    if (frame.type() == Type.APPEND) {
      if (end == log.size() || log.get(end).term() != frame.entry().term()) {
        store(end, frame.entry());
      }
      end++;
    }
    send(from, new Frame(Type.APPENDED, term, end, 0));
    commit(Math.min(frame.committed(), end));
  }

  private void onAnswer(int from, Frame answer) {
    if (role != Role.LEADER) {
      return;
    }
    if (answer.type() == Type.REJECTED) {
      sent[from] = Math.min(answer.index(), log.size());
    } else {
      matched[from] = Math.max(matched[from], answer.index());
      int[] sorted = Arrays.stream(matched).skip(1).sorted().toArray();
      int onMajority = sorted[(sorted.length - 1) / 2];
      if (termBefore(onMajority) == term) {
        commit(onMajority);
      }
    }
    if (answer.type() == Type.REJECTED || answer.index() == sent[from]) {
      replicate(from);
    }
  }

  private void commit(int end) {
    for (; committed < end; committed++) {
      node().decided(committed, log.get(committed).request());
    }
  }

  private void saveVote(int newTerm, int candidate) {
    term = newTerm;
    votedFor = candidate;
    node().save(new Frame(Type.SAVED_VOTE, term, votedFor, 0).bytes());
  }

  private void store(int slot, Entry entry) {
    put(slot, entry);
    node().save(new Frame(Type.SAVED_ENTRY, term, slot, 0, 0, entry).bytes());
  }

  private void put(int slot, Entry entry) {
    log.subList(slot, log.size()).clear();
    log.add(entry);
  }

  private int termBefore(int slot) {
    return slot == 0 ? 0 : log.get(slot - 1).term();
  }

  private List<Integer> others() {
    List<Integer> others = new ArrayList<>();
    for (int id = 1; id <= node().members(); id++) {
      if (id != node().id()) {
        others.add(id);
      }
    }
    return others;
  }

  private void send(int to, Frame frame) {
    node().send(to, frame.bytes());
  }

  @Override
  public String describe(byte[] bytes) {
    Frame frame = Frame.of(bytes);
    int index = frame.index();
    String inTerm = " [term " + frame.term();
    return switch (frame.type()) {
      case REQUEST_VOTE -> "RequestVote" + inTerm + ", " + log(index, frame.termBefore()) + "]";
      case VOTE -> "Vote" + inTerm + "]";
      case HEARTBEAT -> "Heartbeat" + inTerm + ", " + frame.committed() + " committed]";
      case APPEND ->
          "Append" + inTerm + ", slot " + index + " of term " + frame.entry().term() + "]";
      case APPENDED -> "Appended" + inTerm + ", below slot " + index + "]";
      case REJECTED -> "Rejected" + inTerm + ", resume at slot " + index + "]";
      case SAVED_VOTE -> "term " + frame.term() + (index == 0 ? "" : " and its vote for " + index);
      case SAVED_ENTRY -> "slot " + index + " of term " + frame.entry().term();
    };
  }

  private static String log(int length, int lastTerm) {
    return "log length " + length + ", last term " + lastTerm;
  }

  @Override
  public String describeRecord(byte[] record) {
    return describe(record);
  }

  @Override
  public long slot(byte[] bytes) {
    Frame frame = Frame.of(bytes);
    return switch (frame.type()) {
      case APPEND -> frame.index();
      case APPENDED -> frame.index() - 1;
      default -> NO_SLOT;
    };
  }

  @Override
  public String role() {
    return role.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String state() {
    return "term " + term + ", " + log(log.size(), termBefore(log.size()));
  }
}
