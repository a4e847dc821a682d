package io.quorate.fabric.run;

import io.quorate.check.history.History;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.verdict.JudgedHistory;

/**
 * The result for one service.
 *
 * @param group id of the Paxos group that ordered it
 * @param verdict on the history; unknown if no model has checked a reply
 * @param history what its clients asked and were told
 * @param answered requests
 * @param slots delivered
 */
public record ServiceVerdict(
    int group, Verdict verdict, History history, long answered, long slots) {

  RunOutcome outcome() {
    return JudgedHistory.outcome(history, verdict);
  }

  boolean hasCheckedReplies() {
    return JudgedHistory.hasCheckedReplies(history, verdict);
  }
}
