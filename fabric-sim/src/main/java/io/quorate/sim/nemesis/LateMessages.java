package io.quorate.sim.nemesis;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Holds messages back, or copies of them, until they are out of date. */
final class LateMessages {
  private final StagedRun stage;
  private final SeededRandom random;

  LateMessages(StagedRun stage) {
    this.stage = stage;
    this.random = stage.random;
  }

  /**
   * The message arrives when its leader has decided more with a bare majority. The leader is then
   * cut off, before it can repair any harm.
   */
  void playWithinATerm() {
    int leader = stage.roles.leader();
    TimedFault lag = stage.isolate(FrameHarm.DROP, List.of(stage.except(leader).getFirst()));
    TimedFault late = holdOne();
    stage.awaitTimes(2 + random.nextInt(3), Sighting::leaderDecides);
    stage.release(late);
    stage.isolate(FrameHarm.DROP, List.of(leader));
    stage.end(lag);
    if (stage.elect(stage.except(leader)) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }

  /** The message arrives one or two elections later, in the first steps of a leader. */
  void playAcrossElections() {
    TimedFault late = holdOne();
    TimedFault cut = null;
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      int leader = stage.roles.leader();
      stage.end(cut);
      cut = stage.isolate(FrameHarm.DROP, List.of(leader));
      if (stage.elect(stage.except(leader)) == null) {
        return;
      }
      stage.awaitThin(Coverage.Move.HOLD, _ -> true);
    }
    stage.release(late);
    stage.awaitTimes(2, Sighting::leaderDecides);
  }

  /** All that a leader has sent arrives when its successor has reached less than a majority. */
  void playAgainstASuccessor() {
    int leader = stage.roles.leader();
    stage.awaitThin(Coverage.Move.HOLD, _ -> true);
    TimedFault late = stage.isolate(FrameHarm.HOLD, List.of(leader));
    Sighting won = stage.elect(stage.except(leader));
    if (won != null) {
      List<Integer> side = stage.minorityWith(won.member());
      stage.cutOneWay(FrameHarm.DROP, side, stage.except(side));
      stage.awaitTimes(2, each -> each.member() == won.member() && each.step().sends());
      stage.pass(StagedRun.MS);
      stage.release(late);
      stage.pass(stage.timeoutNs() / 8);
    }
  }

  /** A member's last messages, which a majority needs, arrive after it has restarted. */
  void playAcrossARestart() {
    Sighting sent = stage.awaitThin(Coverage.Move.HOLD, each -> each.step().sends());
    if (sent == null) {
      return;
    }
    List<Integer> sender = List.of(sent.member());
    List<Integer> others = stage.except(sender);
    TimedFault late = stage.harm(FrameHarm.HOLD, 1 + random.nextInt(3), sender, others, true);
    if (random.nextBoolean()) {
      stage.cut(FrameHarm.DROP, others.subList(0, 1), others.subList(1, others.size()));
    }
    stage.pass(stage.timeoutNs() / 8);
    stage.restart(sent.member());
    stage.pass(1 + random.nextLong(stage.timeoutNs() / 2));
    stage.release(late);
    stage.pass(stage.timeoutNs() / 8);
  }

  private @Nullable TimedFault holdOne() {
    Sighting sent = stage.awaitThin(Coverage.Move.HOLD, each -> each.step().sends());
    FrameHarm harm = random.nextBoolean() ? FrameHarm.HOLD : FrameHarm.DUPLICATE;
    return sent == null
        ? null
        : stage.harm(harm, 1, List.of(sent.member()), sent.step().receivers(), true);
  }

  /** The answers to a bid arrive when another leader has decided, and the loser bids again. */
  void playAgainstACandidate() {
    int leader = stage.roles.leader();
    TimedFault cut = stage.isolate(FrameHarm.DROP, List.of(leader));
    stage.measureTimeout(Sighting::wins);
    int last = stage.roles.bidsToWin();
    Sighting bid =
        stage.hurryUntil(
            stage.except(leader), each -> each.bid() == last && each.member() != leader);
    if (bid == null) {
      return;
    }
    List<Integer> loser = List.of(bid.member());
    List<Integer> others = stage.except(loser);
    TimedFault late = stage.harm(FrameHarm.HOLD, 1, others, loser, true);
    stage.cutOneWay(FrameHarm.DROP, others, loser);
    stage.await(Sighting::replies, stage.timeoutNs() / 4);
    stage.pass(StagedRun.MS);
    stage.cutOneWay(FrameHarm.DROP, loser, others);
    stage.end(cut);
    if (stage.elect(others) != null) {
      stage.awaitTimes(2, Sighting::leaderDecides);
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        stage.hurryUntil(loser, each -> each.bids() && loser.contains(each.member()));
      }
      stage.end(late);
      stage.heal();
      stage.awaitTimes(2, Sighting::leaderDecides);
    }
  }
}
