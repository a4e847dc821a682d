package io.quorate.paxos.replica;

import io.quorate.paxos.catchup.CatchUp;
import io.quorate.paxos.consensus.Candidate;
import io.quorate.paxos.consensus.Election;
import io.quorate.paxos.consensus.Leader;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Ack;
import io.quorate.paxos.message.Message.Canvass;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Client;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Join;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Nack;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.Message.Prepare;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Read;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.Message.Reply;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.restart.StoreCheck;
import io.quorate.paxos.state.EffectSink;

/** Routes the messages of other members, except those of phase 2, to the parts of the replica. */
final class MessageDispatcher {

  private final Components parts;
  private final Leadership leadership;
  private final Election election;
  private final CatchUp catchUp;
  private final StoreCheck storeCheck;

  MessageDispatcher(Components parts) {
    this.parts = parts;
    this.leadership = parts.leadership;
    this.election = parts.election;
    this.catchUp = parts.catchUp;
    this.storeCheck = parts.storeCheck;
  }

  /**
   * Takes in a message that is not of phase 2.
   *
   * @param sender node id of the member that sent it
   * @param index the same member's index
   */
  void take(int sender, int index, Envelope envelope, EffectSink out) {
    switch (envelope.message()) {
      case Accept _, Learn _ -> throw new AssertionError("of phase 2");
      case Trust trust -> {
        if (election.onTrust(sender, trust, out)) {
          leadership.heardHeartbeat(envelope.incarnation());
          catchUp.onHeartbeat(trust.chosenBelow(), index);
        }
      }
      case Prepare prepare -> parts.phase1.onPrepare(sender, prepare, out);
      case Promise promise -> onPromise(sender, index, promise, out);
      case Nack nack -> leadership.yieldTo(nack.promised(), out);
      case Repair repair -> catchUp.server().onRepair(sender, repair, out);
      case Chosen chosen -> catchUp.onChosen(sender, chosen, out);
      case Join join ->
          parts.recoveryServer.onJoin(sender, index, envelope.incarnation(), join, out);
      case Ack ack -> {
        storeCheck.history(index).promised(ack.ballot());
        storeCheck.history(index).delivered(ack.deliveredBelow());
        leadership.heartbeats().onAck(leadership.leader(), index, ack);
        parts.requests.onAck(index, out);
        storeCheck.settle(out);
        catchUp.chosenBelow(ack.deliveredBelow(), index);
      }
      case Piece piece -> catchUp.onPiece(sender, piece, out);
      case Fetch fetch -> catchUp.server().onFetch(sender, fetch, out);
      case Canvass request -> {
        election.onPreVote(sender, request, out);
        Leader leader = leadership.leader();
        if (leader != null) {
          parts.proposer.onPreVote(leader, index, out);
        }
      }
      case Support support -> election.onSupport(index, support, out);
      case Message.HandOver turn -> election.onHandOver(sender, turn, out);
      case Message.Recover recover ->
          parts.recoveryServer.onRecover(sender, envelope.incarnation(), recover, out);
      case Message.Recovered answer -> onAnswer(index, envelope.incarnation(), answer, out);
      // These pass between a client and the leader.
      case Client _, Read _, Reply _, Refusal _ -> {}
      case Message.Custom _ -> {}
    }
  }

  /** A promise answers either a candidate, or a leader that prepares the next configuration. */
  private void onPromise(int sender, int index, Promise promise, EffectSink out) {
    storeCheck.history(index).promised(promise.ballot());
    Candidate candidate = leadership.candidate();
    long chosenBelow =
        candidate == null
            ? parts.transition.onPromise(sender, index, promise, out)
            : parts.phase1.onPromise(candidate, index, promise, out);
    if (chosenBelow > 0) {
      catchUp.chosenBelow(chosenBelow, index);
    }
  }

  private void onAnswer(int index, int incarnation, Message.Recovered answer, EffectSink out) {
    if (!parts.member.records().areKept() || answer.incarnation() != parts.identity.nonce()) {
      return; // It answers an earlier start.
    }
    boolean isVerdict = answer.fromSlot() == Message.Recovered.TO_JOIN;
    if (!isVerdict || storeCheck.onVerdict(index, answer, parts.rejoin.mayVote(), out)) {
      parts.rejoin.onAnswer(index, incarnation, answer, out);
    }
  }
}
