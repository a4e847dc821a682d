package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.catchup.CatchUp;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.HighestVotes;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.message.Message.Recovered;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the acceptor state of a member that restarted without it. Until enough others have
 * answered, the member only learns chosen values.
 *
 * <p><b>What it does.</b> It asks all others (RECOVER) for the highest ballot that they have
 * promised, how far they have delivered, and their votes from there on. When a <em>recovery
 * quorum</em> of members with a memory has answered, it takes the highest promise, and for each
 * slot the vote of the highest ballot; catches up with the one that has delivered most; and takes
 * part again.
 *
 * <p><b>Why that is safe</b> (after Michael, Ports, Sharma and Szekeres, "Recovering Shared Objects
 * Without Stable Storage", DISC 2017). The recovery of Viewstamped Replication Revisited (Liskov
 * and Cowling, 2012, section 4.3) asks as many members and is not safe, as that paper shows:
 * messages of the earlier incarnation may still be in flight, the others may tell of a state before
 * those, and when they come in they are counted beside what the later incarnation says. Hence the
 * vectors ({@link Incarnations}) in PROMISE, LEARN, ACK and RECOVERED. A set of messages is
 * <em>consistent</em> if none of them names a later incarnation of another's sender; only such sets
 * are counted.
 *
 * <p>Let n members vote, and let q of them, in a consistent set, have said something: promised a
 * ballot, voted, or delivered up to a slot. <em>Claim: any of them that recovers later knows it,
 * too.</em> Suppose not, and X in its incarnation i is the first to recover without. At least r
 * others answered it, and r ≥ n − q + 1, so one of them, Y, is among the q. Look at Y's incarnation
 * when it answered X.
 *
 * <ul>
 *   <li><i>The same in which it spoke.</i> If it spoke first, its answer informed X. If it answered
 *       first, it knew of X's incarnation i when it spoke, and its vector makes X's earlier message
 *       void: the set is not consistent.
 *   <li><i>A later one.</i> Then Y had recovered before it answered; X was the first to recover
 *       without, so Y knew, and reported it.
 *   <li><i>An earlier one.</i> Then Y recovered in between. <em>Lemma: it then knew of X's
 *       incarnation i</em>, and again its vector voids X's message. For X and Y had an informant Z
 *       in common beside themselves: 2(r − 1) &gt; n − 2. If Z answered X first, its answer to Y
 *       named X's incarnation; if Y first, its answer to X named Y's, which voids Y's answer to X.
 *       And if Z itself recovered between the two, it kept what it knew, by the same lemma about an
 *       earlier pair of recoveries.
 * </ul>
 *
 * <p>So with q = phase 1, no recovered member votes below a ballot that an earlier incarnation has
 * promised in a set that was counted, and no ballot that proposed anything is used twice by its
 * owner, who promised it first; with q = phase 2, a recovered member holds a vote of that ballot or
 * a higher one for the slot, or has delivered it and says so; with q = n − phase1 + 1, what a
 * watermark guarantees remains true. {@link Quorums#recovery} is large enough for all three, and
 * for the lemma. Votes that another member cast are reported as the member's own. That is safe:
 * whatever was proposed in a ballot not below the one that has chosen, has the chosen value ("Paxos
 * Made Simple", P2b).
 *
 * <p>Four details matter. An answer echoes the asker's incarnation or nonce, so that an old answer
 * is not counted. Pages from different incarnations of a member are not combined. Votes for
 * delivered slots are not sent, so a recovered member must say from which slot it holds votes
 * ({@code consensus.Acceptor.forgetBelow}); otherwise a lagging candidate would take those slots
 * for free. Votes cast after the first question are not sent either: their vectors name the asker's
 * incarnation, and under load the pages would never end.
 *
 * <p>Where configurations change, a recovery quorum must have answered in each one that is still
 * needed, as this member knows them once it has caught up. It then knows all in whose slots
 * anything is chosen: the last slot before those has room only at members that have delivered the
 * change, a quorum has voted in it, and one of them has answered ({@code state.Epochs}, "Why a slot
 * more").
 *
 * <p><b>When recovery is impossible.</b> If so many lose their memory at once that no recovery
 * quorum is left, then a value may be chosen that nobody knows any more, and nothing that the rest
 * could agree on would be right. They stay as they are, and say so ({@link Effect.MemoryLost}).
 */
final class Recovery {

  /** Members that start together hear each other's first question within this many ticks. */
  private static final int EARLY_TICKS = 2;

  private final Member member;
  private final Identity identity;
  private final MemberIndex members;
  private final Learner learner;
  private final CatchUp catchUp;
  private int incarnation;

  /** Decides whether a durable member is new or has lost its disk; null in a volatile group. */
  private final @Nullable EmptyStore emptyStore;

  /** By member index. */
  private final Map<Integer, RecoveryAnswer> answers = new TreeMap<>();

  /** The members that are recovering too, and those that are known to have state. */
  private final BitSet asking = new BitSet();

  private final BitSet remembering = new BitSet();
  private boolean lost;
  private int repeatIn;
  private int waitedTicks;

  Recovery(Member member, Identity identity, CatchUp catchUp, int incarnation) {
    this.member = member;
    this.identity = identity;
    this.members = member.members();
    this.learner = member.learner();
    this.catchUp = catchUp;
    this.incarnation = incarnation;
    this.emptyStore =
        member.config().durability() == Durability.DURABLE
            ? new EmptyStore(member, identity)
            : null;
  }

  /**
   * Which start of the node this is: where its store was lost, higher than the host has counted.
   */
  int incarnation() {
    return incarnation;
  }

  /** Names the members whose answers are overdue, for the operator; null if there are none. */
  @Nullable String objection() {
    if (emptyStore == null || waitedTicks <= member.config().timing().electionTicksMax()) {
      return null;
    }
    List<Integer> silent =
        member.activeMembers().audience().stream()
            .filter(node -> !emptyStore.hasHeard(members.indexOf(node)))
            .toList();
    return silent.isEmpty()
        ? null
        : "its disk is empty, so it waits for the state of more members; no answer yet from "
            + silent;
  }

  /** True if this member has lost its disk and still has a vote. */
  boolean hasLostPromises() {
    return emptyStore != null && emptyStore.hasLostPromises();
  }

  /** True if the group has only begun, and this member with it. */
  boolean isFirst() {
    return emptyStore != null && emptyStore.isFirst();
  }

  void begin(EffectSink out) {
    repeatIn = member.config().timing().retransmitTicks();
    out.add(new Effect.Broadcast(question(0)));
    if (emptyStore == null && members.size() == 1) {
      reportIfLost(out); // No answer will come that could show the loss.
    }
  }

  /** Repeats the question to members whose answer is incomplete, including recovering ones. */
  void tick(EffectSink out) {
    waitedTicks++;
    if (--repeatIn <= 0) {
      repeatIn = member.config().timing().retransmitTicks();
      for (int index = 0; index < members.size(); index++) {
        RecoveryAnswer answer = answers.get(index);
        if (member.activeMembers().isAskedAtStart(index)
            && (answer == null || !answer.isComplete())) {
          ask(index, answer == null ? 0 : answer.nextPage(), out);
        }
      }
    }
  }

  private Recover question(long fromSlot) {
    return new Recover(fromSlot, member.rulesHash(), identity.nonce());
  }

  private void ask(int index, long fromSlot, EffectSink out) {
    out.add(new Effect.Send(members.node(index), question(fromSlot)));
  }

  /** Discards the answer of a member's earlier incarnation. */
  void voidAnswer(int index) {
    answers.remove(index);
    remembering.clear(index);
  }

  /** Notes a message that only a member with state sends. */
  void remembers(int index, EffectSink out) {
    if (emptyStore != null) {
      emptyStore.takesPart(index);
      return;
    }
    remembering.set(index);
    asking.clear(index);
    reportIfLost(out);
  }

  /** Notes that a member is recovering too, unless its question is known to be stale. */
  void asks(int index, EffectSink out) {
    if (emptyStore != null) {
      boolean isNews = emptyStore.asks(index);
      int sinceTicks = member.config().timing().retransmitTicks() - repeatIn;
      if (isNews && sinceTicks >= EARLY_TICKS) {
        ask(index, 0, out); // It started after the first question.
      }
    } else if (!remembering.get(index)) {
      asking.set(index);
      reportIfLost(out);
    }
  }

  private void reportIfLost(EffectSink out) {
    boolean now = !everywhere(rememberable());
    if (now != lost) {
      lost = now;
      out.add(new Effect.MemoryLost(now ? without() : List.of()));
    }
  }

  /** All other members that are not known to be recovering. */
  private BitSet rememberable() {
    BitSet others = new BitSet();
    others.set(0, members.size());
    others.clear(members.selfIndex());
    others.andNot(asking);
    return others;
  }

  private List<Integer> without() {
    BitSet indexes = (BitSet) asking.clone();
    indexes.set(members.selfIndex());
    return indexes.stream().mapToObj(members::node).toList();
  }

  /** True if they are a recovery quorum of each configuration that is not over. */
  private boolean everywhere(BitSet others) {
    return member.configurations().needed(member.window().watermark()).stream()
        .allMatch(each -> each.quorums().isRecoveryQuorum(others));
  }

  void onPage(int sender, int index, Recovered page, EffectSink out) {
    // Members that run commit 8906a56 echo the incarnation instead of the nonce.
    boolean isAnswer =
        page.incarnation() == incarnation
            || (emptyStore != null && page.incarnation() == identity.nonce());
    if (emptyStore != null && page.known().of(members.self()) != 1) {
      emptyStore.remembered();
      renew(page.known().of(members.self()), out); // Valid even if it answers an earlier start.
    }
    if (!isAnswer) {
      return;
    }
    RecoveryAnswer answer = answers.computeIfAbsent(index, _ -> new RecoveryAnswer());
    if (answer.take(page, member.config().limits().windowSlots())) {
      member.window().raise(page.watermark());
      catchUp.chosenBelow(page.deliveredBelow(), index);
      if (!answer.isComplete()) {
        out.add(new Effect.Send(sender, question(answer.nextPage())));
      } else if (emptyStore != null) {
        emptyStore.answered(index);
      }
    }
  }

  /** Moves to a later incarnation, because the others drop messages from earlier ones. */
  private void renew(int later, EffectSink out) {
    if (Incarnations.isLater(incarnation, later)) {
      incarnation = later;
      member.records().started(later, out);
    }
  }

  /** True if enough members have answered and this member has caught up with them. */
  boolean isOver() {
    BitSet told = new BitSet();
    answers.forEach((index, answer) -> told.set(index, answer.isComplete()));
    if (emptyStore != null && emptyStore.isFirst()) {
      return true;
    }
    return learner.nextSlot() >= chosenBelow()
        && (emptyStore == null ? everywhere(told) : emptyStore.isTaught(told));
  }

  /**
   * The slot that the member must reach. It includes the watermark, which decides whose answers are
   * needed and may have risen since they were given.
   */
  private long chosenBelow() {
    long below = member.window().watermark();
    for (RecoveryAnswer answer : answers.values()) {
      if (answer.isComplete()) {
        below = Math.max(below, answer.chosenBelow());
      }
    }
    return below;
  }

  /** Merges the answers into the acceptor. */
  void end(EffectSink out) {
    long version = member.configurations().newest().configuration().version();
    if (emptyStore != null && members.isOpen() && version > 0) {
      // Those who answered may not know this node's earlier disk, while a silent member does. A
      // node returns only by a change, so the version is above the number of that disk.
      renew(IncarnationTracker.firstWithDisk(version + 1), out);
    }
    long heldFrom = chosenBelow();
    assert heldFrom <= learner.nextSlot()
        : "slot " + learner.nextSlot() + " is neither delivered nor has its votes";
    Ballot promised = member.acceptor().promised();
    NavigableMap<Long, Vote> votes = new TreeMap<>();
    for (RecoveryAnswer answer : answers.values()) {
      if (answer.isComplete()) {
        promised = answer.promised().compareTo(promised) > 0 ? answer.promised() : promised;
        for (Vote vote : answer.votes()) {
          if (vote.slot() >= heldFrom) {
            votes.merge(vote.slot(), vote, HighestVotes::higher);
          }
        }
      }
    }
    member.acceptor().remember(promised, votes.values(), heldFrom);
    if (lost) {
      out.add(new Effect.MemoryLost(List.of()));
    }
  }
}
