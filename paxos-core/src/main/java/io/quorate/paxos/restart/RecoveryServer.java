package io.quorate.paxos.restart;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Incarnations;
import io.quorate.paxos.consensus.Acceptor;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Recover;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import java.util.Arrays;

/** Sends this node's promise and votes to members that recover (RECOVER) or rejoin (JOIN). */
public final class RecoveryServer {

  private final Member member;
  private final MemberIndex members;
  private final IncarnationTracker incarnationTracker;
  private final Leadership leadership;
  private final StoreCheck storeCheck;

  /**
   * By member index, the end of this node's votes when the member requested its first page. Later
   * votes are not reported: they were cast with knowledge of the restart, and under load the pages
   * would never end.
   */
  private long[] lostBelow;

  public RecoveryServer(
      Member member, Identity identity, Leadership leadership, StoreCheck storeCheck) {
    this.member = member;
    this.members = member.members();
    this.incarnationTracker = identity.incarnationTracker();
    this.leadership = leadership;
    this.storeCheck = storeCheck;
    this.lostBelow = new long[members.size()];
    Arrays.fill(lostBelow, Long.MAX_VALUE);
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    lostBelow = Arrays.copyOf(lostBelow, size);
    lostBelow[size - 1] = Long.MAX_VALUE;
  }

  /** Answers a RECOVER. In a volatile group it shows that its sender has stopped leading. */
  public void onRecover(int sender, int incarnation, Recover recover, EffectSink out) {
    if (!member.records().areKept()
        && leadership.trusted() == sender
        && !leadership.isHeardLeading(sender, incarnation)) {
      leadership.suspect(out);
    }
    int index = members.indexOf(sender);
    leadership.forgetProgress(index);
    int echo = recover.nonce() == 0 ? incarnation : recover.nonce();
    sendPage(
        index,
        echo,
        recover.fromSlot(),
        incarnationTracker.toldTo(sender, index, incarnation),
        out);
  }

  /** Answers a JOIN. If it describes a store that passes the check, the first page follows. */
  public void onJoin(int sender, int index, int incarnation, Join join, EffectSink out) {
    boolean isLate = leadership.isHeardLeading(sender, incarnation);
    Ballot promised = join.promised();
    if (promised != null && member.records().areKept()) {
      if (!storeCheck.answer(index, join, out)) {
        return;
      }
      // The sender has won an election since, whether or not a heartbeat of it has arrived.
      isLate |= leadership.trusted() == sender && member.acceptor().refuses(promised);
      leadership.adopt(isFounding(index, promised) ? promised : promised.notOf(sender), out);
      sendPage(index, join.nonce(), 0, Incarnations.FIRST, out);
    }
    if (!isLate) {
      leadership.onJoin(sender, out);
    }
  }

  /**
   * True if the first ballot is still unused. Its owner uses it only after all nodes have answered,
   * and this node has answered no other start of the owner.
   */
  private boolean isFounding(int index, Ballot promised) {
    return promised.round() == 0
        && member.records().incarnation() == 1
        && storeCheck.history(index).isFirstStart();
  }

  private void sendPage(int index, int echo, long fromSlot, Incarnations known, EffectSink out) {
    Acceptor acceptor = member.acceptor();
    if (fromSlot == 0) {
      lostBelow[index] = acceptor.votesEnd();
    }
    long watermark = member.window().watermark();
    long delivered = member.learner().nextSlot();
    out.add(
        new Effect.Send(
            members.node(index),
            acceptor.recoveryPage(echo, fromSlot, lostBelow[index], watermark, delivered, known)));
  }
}
