package com.example.raft;

import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Raft, after figure 2 of Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm" (USENIX ATC 2014). Each {@link Feature} can be switched on; changes and reads follow
 * sections 4.1 and 6.4 of Ongaro's thesis.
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
  private static final int SNAPSHOT_ENTRIES = 8;

  /** The size of an {@link Rpc.Append} without entries. */
  private static final int HEADER_BYTES = 5 * Integer.BYTES;

  private enum Role {
    FOLLOWER,
    CANDIDATE,
    LEADER
  }

  private final Set<Feature> features;
  private final @Nullable Mistake mistake;
  private final Chunks chunks;
  private ProtocolNode node;
  private Storage storage;
  private Role role = Role.FOLLOWER;
  private int leader = Storage.NOBODY;
  private int committed;
  private int ticksLeft;
  private int ticksSinceALeader = ELECTION_TICKS;

  /** A candidate's view of the members, by id: 1 for a vote. */
  private int[] votes = {};

  /** A leader's view of the members, by id: the last index that it has sent, and that matches. */
  private int[] sent = {};

  private int[] matched = {};

  /** Members that have not acknowledged a snapshot yet; only a mistake looks at them. */
  private final BitSet installing = new BitSet();

  private PendingReads reads;

  /** A Raft that is right, without snapshots, reads and changes. */
  public Raft() {
    this(Set.of());
  }

  /** A Raft that is right, with these features. */
  public Raft(Set<Feature> features) {
    this(features, null);
  }

  /** A Raft with one mistake, and the features that it needs. */
  public Raft(Mistake mistake) {
    this(mistake.features(), mistake);
  }

  private Raft(Set<Feature> features, @Nullable Mistake mistake) {
    this.features = features;
    this.mistake = mistake;
    this.chunks = new Chunks(!makes(Mistake.CHUNK_OFFSET_NOT_CHECKED));
  }

  @Override
  public Set<Feature> features() {
    return features;
  }

  private boolean makes(Mistake which) {
    return mistake == which;
  }

  @Override
  public void start(ProtocolNode started, List<byte[]> saved) {
    node = started;
    storage = new Storage(node, saved);
    if (storage.snapshot().index() > 0) {
      restore(storage.snapshot());
    }
    restartElectionTimer();
  }

  @Override
  public void tick() {
    ticksSinceALeader = Math.min(ticksSinceALeader + 1, ELECTION_TICKS);
    if (--ticksLeft > 0) {
      return;
    }
    if (role == Role.LEADER) {
      ticksLeft = HEARTBEAT_TICKS;
      others().forEach(this::replicate);
    } else if (voters().has(node.id()) || storage.hasChangeAfter(committed)) {
      // Until its removal is committed, a member may be the only one that can win.
      becomeCandidate();
    }
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      if (role == Role.LEADER) {
        propose(new RaftEntry(storage.term(), frame));
      }
      return;
    }
    Rpc rpc = Rpc.decode(frame);
    if (rpc instanceof Rpc.RequestVote && isDisruptive(from)) {
      return;
    }
    if (rpc.term() > storage.term()) {
      role = Role.FOLLOWER;
      storage.saveVote(rpc.term(), Storage.NOBODY);
    }
    switch (rpc) {
      case Rpc.RequestVote request -> onRequestVote(from, request);
      case Rpc.Vote vote -> onVote(from, vote);
      case Rpc.Append append -> onAppend(from, append);
      case Rpc.Appended answer -> onAppended(from, answer);
      case Rpc.Install install -> onInstall(from, install);
      case Rpc.Confirm confirm -> onConfirm(from, confirm);
      case Rpc.Confirmed answer -> onConfirmed(from, answer);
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
    votes = new int[node.members() + 1];
    votes[node.id()] = 1;
    int last = storage.lastIndex();
    others()
        .forEach(
            peer -> send(peer, new Rpc.RequestVote(storage.term(), last, storage.termAt(last))));
  }

  /** A member that was removed hears no leader, and would depose one after the other. */
  private boolean isDisruptive(int candidate) {
    return !voters().has(candidate) && (role == Role.LEADER || ticksSinceALeader < ELECTION_TICKS);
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
      votes[voter] = 1;
      if (voters().reachedByAMajority(votes) == 1) {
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
    installing.clear();
    reads = new PendingReads(node);
    follow(node.id());
    // Entries of earlier terms are committed only with one of this term.
    propose(new RaftEntry(storage.term(), new byte[0]));
  }

  // ---------------------------------------------------------------- the leader

  private void propose(RaftEntry entry) {
    int last = storage.lastIndex();
    storage.saveEntries(last, List.of(entry));
    matched[node.id()] = last + 1;
    others().filter(peer -> sent[peer] == last).forEach(this::replicate);
  }

  /** Sends the next entries, or a heartbeat if there are none. */
  private void replicate(int peer) {
    if (sent[peer] < storage.snapshot().index()) {
      sent[peer] = storage.snapshot().index();
      if (!awaitsInstall(peer)) {
        sendSnapshot(peer);
        return;
      }
    }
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
      installing.clear(peer);
      commitWhatAMajorityHas();
      if (role == Role.LEADER && index == sent[peer] && index < storage.lastIndex()) {
        replicate(peer);
      }
    } else if (index < sent[peer] && !awaitsInstall(peer)) {
      sent[peer] = index;
      replicate(peer);
    }
  }

  /** Section 5.4.2: a later leader may still replace an entry of an earlier term (figure 8). */
  private void commitWhatAMajorityHas() {
    int index = voters().reachedByAMajority(matched);
    if (index > committed
        && (isOfThisTerm(index) || makes(Mistake.OLD_ENTRY_COMMITTED_BY_COUNTING))) {
      commit(index);
    }
    if (!storage.votersAt(committed).has(node.id()) && !voters().has(node.id())) {
      role = Role.FOLLOWER;
    }
  }

  private boolean isOfThisTerm(int index) {
    return storage.termAt(index) == storage.term();
  }

  // ---------------------------------------------------------------- a follower

  /** False if the sender leads no longer. */
  private boolean heed(int from, Rpc rpc) {
    if (rpc.term() < storage.term()) {
      send(from, new Rpc.Appended(storage.term(), false, 0));
      return false;
    }
    role = Role.FOLLOWER;
    ticksSinceALeader = 0;
    restartElectionTimer();
    if (leader != from) {
      follow(from);
    }
    return true;
  }

  private void onAppend(int from, Rpc.Append append) {
    if (!heed(from, append)) {
      return;
    }
    if (makes(Mistake.VOTE_CLEARED_BY_A_LEADER)) {
      storage.voteWithoutSaving(Storage.NOBODY);
    }
    int previous = append.previousIndex();
    if (previous < storage.snapshot().index()) {
      int end = previous + append.entries().size();
      send(from, new Rpc.Appended(storage.term(), true, Math.min(end, committed)));
    } else if (previous > storage.lastIndex()) {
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

  // ---------------------------------------------------------------- snapshots

  /** If it is lost, the follower refuses the next heartbeat, and gets the snapshot again. */
  private void sendSnapshot(int peer) {
    int room = features.contains(Feature.LONG_MESSAGES) ? Integer.MAX_VALUE : node.frameBytesMax();
    Chunks.cut(storage.term(), storage.snapshot(), room).forEach(chunk -> send(peer, chunk));
    installing.set(peer);
  }

  private boolean awaitsInstall(int peer) {
    return makes(Mistake.LONG_MESSAGE_NOT_SENT_AGAIN) && installing.get(peer);
  }

  private void onInstall(int from, Rpc.Install install) {
    Snapshot whole = heed(from, install) ? chunks.join(install) : null;
    if (whole == null) {
      return;
    }
    if (whole.index() > committed || makes(Mistake.OLD_SNAPSHOT_INSTALLED)) {
      Voters kept = makes(Mistake.VOTERS_OF_A_SNAPSHOT_IGNORED) ? voters() : whole.voters();
      restore(whole);
      storage.saveSnapshot(new Snapshot(whole.index(), whole.term(), kept, whole.state()));
    }
    send(from, new Rpc.Appended(storage.term(), true, whole.index()));
  }

  private void restore(Snapshot snapshot) {
    node.restore(snapshot.state());
    committed = snapshot.index();
  }

  // ---------------------------------------------------------------- reads

  /** Only a commit in its own term tells a leader how much is committed. */
  @Override
  public void read(long read) {
    if (role != Role.LEADER
        || !(isOfThisTerm(committed) || makes(Mistake.READ_BEFORE_THE_FIRST_COMMIT))) {
      return;
    }
    if (makes(Mistake.READ_WITHOUT_A_MAJORITY)) {
      node.answer(read);
    } else {
      Rpc confirm = new Rpc.Confirm(storage.term(), reads.add(read));
      others().forEach(peer -> send(peer, confirm));
    }
  }

  private void onConfirm(int from, Rpc.Confirm confirm) {
    if (heed(from, confirm)) {
      send(from, new Rpc.Confirmed(storage.term(), confirm.round()));
    }
  }

  private void onConfirmed(int peer, Rpc.Confirmed answer) {
    if (role == Role.LEADER && answer.term() == storage.term()) {
      reads.confirm(peer, answer.round(), voters());
    }
  }

  // ---------------------------------------------------------------- changes

  /** A commit in its own term also shows a leader that no other change is under way. */
  @Override
  public void change(Set<Integer> ids) {
    Voters wanted = Voters.of(ids);
    if (role == Role.LEADER
        && isOfThisTerm(committed)
        && !storage.hasChangeAfter(committed)
        && !voters().equals(wanted)) {
      boolean leaps = makes(Mistake.SEVERAL_VOTERS_CHANGED_AT_ONCE);
      propose(RaftEntry.of(storage.term(), leaps ? wanted : voters().stepTowards(wanted)));
    }
  }

  private Voters voters() {
    return storage.votersAt(storage.lastIndex());
  }

  // ---------------------------------------------------------------- all members

  private void commit(int index) {
    for (; committed < index; committed++) {
      RaftEntry entry = storage.entry(committed + 1);
      if (entry.isChange()) {
        node.decidedVoters(committed, entry.voters().toSet());
      } else {
        node.decided(committed, entry.request());
      }
    }
    if (features.contains(Feature.SNAPSHOTS)
        && committed >= storage.snapshot().index() + SNAPSHOT_ENTRIES) {
      Voters voters = storage.votersAt(committed);
      storage.saveSnapshot(
          new Snapshot(committed, storage.termAt(committed), voters, node.snapshot()));
    }
  }

  private void follow(int member) {
    leader = member;
    node.follow(member, storage.term());
  }

  private IntStream others() {
    return voters().ids().filter(id -> id != node.id());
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

  /** The term that this member leads; 0 if none. */
  public int ledTerm() {
    return role == Role.LEADER ? storage.term() : 0;
  }

  /** An invariant over each member's {@link #ledTerm}. */
  public static boolean haveOneLeaderEach(List<Integer> terms) {
    return terms.stream().allMatch(each -> each == 0 || Collections.frequency(terms, each) == 1);
  }

  @Override
  public String role() {
    return role.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String state() {
    int last = storage.lastIndex();
    return "term %s, vote %s, last index %s of term %s"
        .formatted(storage.term(), storage.votedFor(), last, storage.termAt(last));
  }
}
