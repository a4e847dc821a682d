package com.example.raft;

import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Raft, after figure 2 of Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm" (USENIX ATC 2014), without snapshots and changes of membership.
 *
 * <pre>{@code
 * Trial.protocol(Raft::new).check();                                   // passes
 * Trial.protocol(() -> new Raft(Mistake.VOTE_NOT_SAVED)).check();      // fails
 * }</pre>
 *
 * <p>For the right algorithm, read each {@code makes(…)} as false.
 */
@SuppressWarnings("NullAway.Init") // The trial calls start first.
public final class Raft implements OrderingProtocol {
  private static final int HEARTBEAT_TICKS = 30;
  private static final int ELECTION_TICKS = 150;
  private static final int BATCH_MAX = 4;

  /** The size of an {@link Rpc.Append} without entries. */
  private static final int HEADER_BYTES = 5 * Integer.BYTES;

  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  private final @Nullable Mistake mistake;
  private ProtocolNode node;
  private Storage storage;
  private Role role = Role.FOLLOWER;
  private int leader = Storage.NOBODY;
  private int committed;
  private int ticksLeft;
  private final BitSet voters = new BitSet();

  /** A leader's view of the members, by id: the last index that it has sent, and that matches. */
  private int[] sent = {};

  private int[] matched = {};

  /** A Raft that is right. */
  public Raft() {
    this.mistake = null;
  }

  /** A Raft with one mistake. */
  public Raft(Mistake mistake) {
    this.mistake = mistake;
  }

  private boolean makes(Mistake which) {
    return mistake == which;
  }

  @Override
  public void start(ProtocolNode started, List<byte[]> saved) {
    node = started;
    storage = new Storage(node, saved);
    restartElectionTimer();
  }

  @Override
  public void tick() {
    if (--ticksLeft > 0) {
      return;
    }
    if (role == Role.LEADER) {
      ticksLeft = HEARTBEAT_TICKS;
      others().forEach(this::replicate);
    } else {
      becomeCandidate();
    }
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      if (role == Role.LEADER) {
        propose(frame);
      }
      return;
    }
    Rpc rpc = Rpc.decode(frame);
    if (rpc.term() > storage.term()) {
      role = Role.FOLLOWER;
      storage.saveVote(rpc.term(), Storage.NOBODY);
    }
    switch (rpc) {
      case Rpc.RequestVote request -> onRequestVote(from, request);
      case Rpc.Vote vote -> onVote(from, vote);
      case Rpc.Append append -> onAppend(from, append);
      case Rpc.Appended answer -> onAppended(from, answer);
    }
  }

  // ---------------------------------------------------------------- elections

  private void restartElectionTimer() {
    ticksLeft = ELECTION_TICKS + node.random().nextInt(ELECTION_TICKS);
  }

  private void becomeCandidate() {
    role = Role.CANDIDATE;
    storage.saveVote(storage.term() + 1, node.id());
    restartElectionTimer();
    voters.clear();
    voters.set(node.id());
    int last = storage.lastIndex();
    others()
        .forEach(
            peer -> send(peer, new Rpc.RequestVote(storage.term(), last, storage.termAt(last))));
  }

  private void onRequestVote(int candidate, Rpc.RequestVote request) {
    boolean isFree = storage.votedFor() == Storage.NOBODY || storage.votedFor() == candidate;
    if (request.term() < storage.term() || !isFree || !isUpToDate(request)) {
      return;
    }
    if (makes(Mistake.VOTE_NOT_SAVED)) {
      storage.voteWithoutSaving(candidate);
    } else {
      storage.saveVote(storage.term(), candidate);
    }
    restartElectionTimer();
    send(candidate, new Rpc.Vote(storage.term()));
  }

  /** Section 5.4.1: whoever wins has every committed entry. */
  private boolean isUpToDate(Rpc.RequestVote request) {
    int lastTerm = storage.termAt(storage.lastIndex());
    return (request.lastTerm() == lastTerm || makes(Mistake.LONGER_LOG_WINS))
        ? request.lastIndex() >= storage.lastIndex()
        : request.lastTerm() > lastTerm;
  }

  private void onVote(int voter, Rpc.Vote vote) {
    boolean isCurrent = vote.term() == storage.term() || makes(Mistake.OLD_VOTE_COUNTED);
    if (role == Role.CANDIDATE && isCurrent) {
      voters.set(voter);
      if (voters.cardinality() > node.members() / 2) {
        becomeLeader();
      }
    }
  }

  private void becomeLeader() {
    role = Role.LEADER;
    ticksLeft = HEARTBEAT_TICKS;
    sent = new int[node.members() + 1];
    matched = new int[node.members() + 1];
    Arrays.fill(sent, storage.lastIndex());
    follow(node.id());
    // Entries of earlier terms are committed only with one of this term.
    propose(new byte[0]);
  }

  // ---------------------------------------------------------------- the leader

  private void propose(byte[] request) {
    int last = storage.lastIndex();
    storage.saveEntries(last, List.of(new RaftEntry(storage.term(), request)));
    matched[node.id()] = last + 1;
    others().filter(peer -> sent[peer] == last).forEach(this::replicate);
  }

  /** Sends the next entries, or a heartbeat if there are none. */
  private void replicate(int peer) {
    int previous = sent[peer];
    List<RaftEntry> entries = new ArrayList<>();
    int room = node.frameBytesMax() - HEADER_BYTES;
    while (sent[peer] < storage.lastIndex() && entries.size() < BATCH_MAX) {
      room -= storage.entry(sent[peer] + 1).bytes();
      if (room < 0) {
        break;
      }
      entries.add(storage.entry(++sent[peer]));
    }
    send(
        peer,
        new Rpc.Append(storage.term(), previous, storage.termAt(previous), committed, entries));
  }

  private void onAppended(int peer, Rpc.Appended answer) {
    if (role != Role.LEADER || answer.term() < storage.term()) {
      return;
    }
    int index = Math.min(answer.index(), storage.lastIndex());
    if (answer.matches()) {
      matched[peer] = Math.max(matched[peer], index);
      commitWhatAMajorityHas();
      if (index == sent[peer] && index < storage.lastIndex()) {
        replicate(peer);
      }
    } else if (index < sent[peer]) {
      sent[peer] = index;
      replicate(peer);
    }
  }

  /** Section 5.4.2: a later leader may still replace an entry of an earlier term (figure 8). */
  private void commitWhatAMajorityHas() {
    int[] sorted = Arrays.stream(matched).skip(1).sorted().toArray();
    int index = sorted[(sorted.length - 1) / 2];
    if (storage.termAt(index) == storage.term() || makes(Mistake.OLD_ENTRY_COMMITTED_BY_COUNTING)) {
      commit(index);
    }
  }

  // ---------------------------------------------------------------- a follower

  private void onAppend(int from, Rpc.Append append) {
    if (append.term() < storage.term()) {
      send(from, new Rpc.Appended(storage.term(), false, 0));
      return;
    }
    role = Role.FOLLOWER;
    restartElectionTimer();
    if (leader != from) {
      follow(from);
    }
    if (makes(Mistake.VOTE_CLEARED_BY_A_LEADER)) {
      storage.voteWithoutSaving(Storage.NOBODY);
    }
    int previous = append.previousIndex();
    if (previous > storage.lastIndex()) {
      send(from, new Rpc.Appended(storage.term(), false, storage.lastIndex()));
    } else if (storage.termAt(previous) != append.previousTerm()
        && !makes(Mistake.PREVIOUS_TERM_NOT_CHECKED)) {
      send(from, new Rpc.Appended(storage.term(), false, beforeTheTermAt(previous)));
    } else {
      accept(from, append);
    }
  }

  /** Section 5.3: a conflict skips a whole term. */
  private int beforeTheTermAt(int index) {
    int before = index - 1;
    while (before > committed && storage.termAt(before) == storage.termAt(index)) {
      before--;
    }
    return before;
  }

  private void accept(int from, Rpc.Append append) {
    int end = append.previousIndex() + append.entries().size();
    int reported = makes(Mistake.WHOLE_LOG_ACKNOWLEDGED) ? Math.max(end, storage.lastIndex()) : end;
    Rpc answer = new Rpc.Appended(storage.term(), true, reported);
    if (makes(Mistake.ACKNOWLEDGED_BEFORE_SAVED)) {
      send(from, answer);
      store(append.previousIndex(), append.entries());
    } else {
      store(append.previousIndex(), append.entries());
      send(from, answer);
    }
    int checked = makes(Mistake.UNCHECKED_ENTRIES_COMMITTED) ? storage.lastIndex() : end;
    commit(Math.min(append.committed(), checked));
  }

  /** Messages may come late or twice, so only a conflict removes entries. */
  private void store(int previous, List<RaftEntry> entries) {
    int known = 0;
    while (known < entries.size()
        && previous + known < storage.lastIndex()
        && storage.termAt(previous + known + 1) == entries.get(known).term()) {
      known++;
    }
    boolean isBeyond = previous + known < storage.lastIndex();
    if (known < entries.size() || (isBeyond && makes(Mistake.LOG_CUT_BY_A_LATE_MESSAGE))) {
      storage.saveEntries(previous + known, entries.subList(known, entries.size()));
    }
  }

  // ---------------------------------------------------------------- all members

  private void commit(int index) {
    for (; committed < index; committed++) {
      node.decided(committed, storage.entry(committed + 1).request());
    }
  }

  private void follow(int member) {
    leader = member;
    node.follow(member);
  }

  private IntStream others() {
    return IntStream.rangeClosed(1, node.members()).filter(id -> id != node.id());
  }

  private void send(int to, Rpc rpc) {
    node.send(to, Rpc.encode(rpc));
  }

  // ---------------------------------------------------------------- for timelines and stories

  @Override
  public String describe(byte[] frame) {
    return Rpc.decode(frame).toString();
  }

  @Override
  public String describeRecord(byte[] record) {
    return Storage.describe(record);
  }

  @Override
  public String role() {
    return role.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String state() {
    int last = storage.lastIndex();
    return "term %d, vote %d, last index %d of term %d"
        .formatted(storage.term(), storage.votedFor(), last, storage.termAt(last));
  }
}
