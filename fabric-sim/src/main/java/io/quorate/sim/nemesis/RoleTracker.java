package io.quorate.sim.nemesis;

import io.quorate.fabric.run.MemberStep;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Guesses who bids for the lead and who has it, from the shapes of steps. A wrong guess only wastes
 * a fault.
 */
final class RoleTracker {
  private static final int REPEATS_MAX = 3;

  /** A step with this many receivers counts as a broadcast. */
  private final int manyReceivers;

  /** By node id: the bids since its timeout, or 0; and whether it last named itself as leader. */
  private final int[] bids;

  private final boolean[] followsItself;
  private final boolean[] hasSavedItsBid;
  private final Map<Situation, Integer> seen = new LinkedHashMap<>();
  private int leader;

  /** A protocol need not name its leader; it may forward the requests instead. */
  private boolean namesLeaders;

  private int bidsToWin = 1;
  private int wins;

  RoleTracker(int members, int firstLeader) {
    this.manyReceivers = Math.min(2, members - 1);
    this.bids = new int[members + 1];
    this.followsItself = new boolean[members + 1];
    this.hasSavedItsBid = new boolean[members + 1];
    this.leader = firstLeader;
  }

  /** The member that won last, or else the fabric's first leader. */
  int leader() {
    return leader;
  }

  /** The most bids that a winner has made. */
  int bidsToWin() {
    return bidsToWin;
  }

  Sighting see(MemberStep step) {
    int member = step.member();
    boolean won = wins(step);
    int bid = won ? 0 : bid(step);
    if (won) {
      bidsToWin = Math.max(bidsToWin, bids[member]);
      leader = member;
      wins++;
      seen.clear();
    }
    update(step, bid, won);
    Sighting.Role role =
        bids[member] > 0
            ? Sighting.Role.CANDIDATE
            : member == leader ? Sighting.Role.LEADER : Sighting.Role.FOLLOWER;
    int repeats = seen.merge(Situation.of(step, role, 0), 1, Integer::sum) - 1;
    return new Sighting(step, role, bid, won, Math.min(repeats, REPEATS_MAX));
  }

  private void update(MemberStep step, int bid, boolean won) {
    int member = step.member();
    if (step.cause() == MemberStep.Cause.START || (bid == 0 && stepsDown(step))) {
      followsItself[member] = false;
      bids[member] = 0;
    } else if (bid > 0) {
      followsItself[member] = false;
      bids[member] = bid;
      hasSavedItsBid[member] = step.wasSynced();
    } else if (won || step.decides() || step.follows() > 0) {
      followsItself[member] =
          won || (step.follows() <= 0 ? followsItself[member] : step.follows() == member);
      bids[member] = 0;
    }
  }

  /** Where nobody names a leader, a former one shows that it follows by saving what it hears. */
  private boolean stepsDown(MemberStep step) {
    return !namesLeaders
        && followsItself[step.member()]
        && step.member() != leader
        && step.cause() == MemberStep.Cause.MESSAGE
        && step.saves();
  }

  private boolean wins(MemberStep step) {
    int member = step.member();
    boolean isAnswer = step.cause() == MemberStep.Cause.MESSAGE;
    if (step.follows() == member && step.cause() != MemberStep.Cause.START) {
      namesLeaders = true;
      return !followsItself[member] || (isAnswer && member != leader);
    }
    boolean endsAPreVote = bids[member] == 1 && !hasSavedItsBid[member] && step.wasSynced();
    return !namesLeaders && isAnswer && bids[member] > 0 && isBroadcast(step) && !endsAPreVote;
  }

  private int bid(MemberStep step) {
    int member = step.member();
    if (!isBroadcast(step)) {
      return 0;
    }
    return switch (step.cause()) {
      // A leader's heartbeat is not saved first.
      case TIMER -> step.wasSynced() || !(followsItself[member] || isFirstLeader(member)) ? 1 : 0;
      case MESSAGE -> bids[member] == 1 ? 2 : 0;
      case START, REQUEST, OTHER -> 0;
    };
  }

  /** It may lead without an election. */
  private boolean isFirstLeader(int member) {
    return wins == 0 && member == leader;
  }

  private boolean isBroadcast(MemberStep step) {
    return step.sends() && step.receivers().size() >= manyReceivers;
  }
}
