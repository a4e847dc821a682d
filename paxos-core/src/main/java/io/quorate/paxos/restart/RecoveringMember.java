package io.quorate.paxos.restart;

import io.quorate.paxos.Effect;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.catchup.CatchUp;
import io.quorate.paxos.consensus.Leadership;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Phase2;
import io.quorate.paxos.consensus.Window;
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
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.Message.Reply;
import io.quorate.paxos.message.Message.Support;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.state.ClientReplies;
import io.quorate.paxos.state.EffectSink;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The behaviour of a replica during {@link Recovery}: it learns chosen values and has no other
 * role.
 */
public final class RecoveringMember {

  private static final int EARLY_MOST = 1 << 10;

  private final Leadership leadership;
  private final Phase2 phase2;
  private final ClientReplies replies;
  private final CatchUp catchUp;

  private final Window window;
  private final Member member;
  private final Identity identity;
  private final Checkpoints checkpoints;
  private final Recovery recovery;

  /** Requests that the first leader holds until the group begins. */
  private final ArrayDeque<Value> early = new ArrayDeque<>();

  public RecoveringMember(
      Member member,
      Identity identity,
      Leadership leadership,
      Phase2 phase2,
      CatchUp catchUp,
      Checkpoints checkpoints,
      ClientReplies replies,
      int incarnation) {
    this.member = member;
    this.identity = identity;
    this.leadership = leadership;
    this.phase2 = phase2;
    this.catchUp = catchUp;
    this.checkpoints = checkpoints;
    this.replies = replies;
    this.window = member.window();
    this.recovery = new Recovery(member, identity, catchUp, incarnation);
  }

  /** Starts the recovery. */
  public void boot(EffectSink out) {
    if (!member.records().areKept()) {
      leadership.forgets(out);
    } else if (member.learner().nextSlot() == 0) {
      identity.cluster().open(isOfAnExistingGroup());
    }
    recovery.begin(out);
  }

  public void tick(EffectSink out) {
    assert leadership.leader() == null && leadership.candidate() == null
        : "a member takes a ballot before it knows what it has promised";
    leadership.tick();
    recovery.tick(out);
    catchUp.tick(out);
    checkpoints.beginIfDue(out);
  }

  /** The first leader of a group that has not begun queues the request; others refuse it. */
  public void request(Value value, EffectSink out) {
    ReplicaConfig config = member.config();
    boolean isToLead = config.firstLeader() == config.self() && member.records().areKept();
    if (isToLead && learnsNothing() && early.size() < EARLY_MOST) {
      early.add(value);
    } else {
      refuse(value, out);
    }
  }

  private void refuse(Value request, EffectSink out) {
    replies.refuse(request, Reason.NOT_LEADER, leadership.trusted(), out);
  }

  /** True if the store began with {@code Bootstrap.existingGroup}, which lists every founder. */
  private boolean isOfAnExistingGroup() {
    return member.config().initial().acceptors().stream()
        .map(member.members()::indexOf)
        .allMatch(identity.incarnationTracker()::hasTakenPart);
  }

  private boolean learnsNothing() {
    return member.learner().nextSlot() == 0 && !recovery.hasLostPromises();
  }

  /** Removes and returns the queued requests. */
  public List<Value> early() {
    List<Value> taken = List.copyOf(early);
    early.clear();
    return taken;
  }

  /** Why the recovery does not finish, for the operator; null if nothing is wrong. */
  public @Nullable String objection() {
    return recovery.hasLostPromises()
        ? "it has lost its disk, and its promises with it: remove it as an acceptor, add it as a"
            + " learner, and then make it an acceptor again"
        : recovery.objection();
  }

  /** Which start of the node this is. */
  public int incarnation() {
    return recovery.incarnation();
  }

  /** Discards the answer of a member's earlier incarnation. */
  void voidAnswer(int index) {
    recovery.voidAnswer(index);
  }

  /** Handles answers to its requests, and messages that reveal chosen values. */
  public void overhear(int sender, int index, Message message, EffectSink out) {
    switch (message) {
      case Message.Recover recover -> {
        // A durable member that has its store also asks for later pages.
        if (recover.fromSlot() == 0 || !member.records().areKept()) {
          recovery.asks(index, out);
        }
      }
      case Repair _, Fetch _ -> {}
      case Message.Recovered page -> recovery.onPage(sender, index, page, out);
      case Chosen chosen -> catchUp.onChosen(sender, chosen, out);
      case Piece piece -> catchUp.onPiece(sender, piece, out);
      case Accept accept -> phase2.overhear(sender, accept, out);
      case Learn learn -> phase2.onLearn(index, learn);
      case Trust trust -> {
        if (leadership.owns(sender, trust.ballot())) {
          window.raise(trust.watermark());
          catchUp.chosenBelow(trust.chosenBelow(), index);
          if (recovery.hasLostPromises()) {
            leadership.overhear(trust.ballot(), out);
          }
        }
      }
      case Prepare _, Promise _, Nack _, Join _, Ack _, Canvass _, Support _ -> {}
      case Message.HandOver _, Message.Custom _, Client _, Read _, Reply _, Refusal _ -> {}
    }
    // A recovering member sends only these requests.
    boolean asks =
        message instanceof Message.Recover || message instanceof Repair || message instanceof Fetch;
    if (!asks) {
      recovery.remembers(index, out);
    }
  }

  /** Ends the recovery if it is complete, and returns whether it was. */
  public boolean remembers(EffectSink out) {
    if (!recovery.isOver()) {
      if (!early.isEmpty() && !learnsNothing()) {
        early().forEach(value -> refuse(value, out));
      }
      return false;
    }
    if (!checkpoints.prepare()) {
      return false;
    }
    boolean isFirst = recovery.isFirst();
    recovery.end(out);
    if (member.records().areKept()) {
      begin(out);
    }
    if (isFirst && incarnation() == 1) {
      leadership.boot(out);
    } else {
      announce(out);
    }
    return true;
  }

  /** Stores the recovered state and the rules, before others can rely on this member. */
  private void begin(EffectSink out) {
    member.records().begun();
    checkpoints.take(out);
  }

  /** Announces the end of the recovery. The JOIN describes no store: all state came from others. */
  private void announce(EffectSink out) {
    if (member.records().areKept()) {
      leadership.forgets(out);
    }
    leadership.stepDown(0);
    out.add(new Effect.Broadcast(new Join(member.learner().nextSlot())));
  }
}
