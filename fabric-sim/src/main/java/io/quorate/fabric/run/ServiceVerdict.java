package io.quorate.fabric.run;

import io.quorate.check.history.History;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.verdict.JudgedHistory;

/**
 * The result of a run for one replicated service.
 *
 * @param group the id of the Paxos group that ordered the service's requests
 * @param verdict whether the history is linearizable; unknown if no model has checked a reply
 * @param history the clients' requests and replies
 * @param answered the number of requests that got a reply
 * @param slots the number of log slots that were delivered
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
