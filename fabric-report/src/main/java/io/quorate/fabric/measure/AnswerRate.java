package io.quorate.fabric.measure;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;

/** Answers a second, from the answers inside a window. Short windows get no rounding error. */
final class AnswerRate {

  private AnswerRate() {}

  /**
   * Closed-loop processes often run in step, so a short window would count one round too many or
   * too few. A process that was steady at both edges therefore counts with its own pace.
   */
  static double ofClosedLoop(List<RequestTimes> services, Window window) {
    double rate = 0;
    for (RequestTimes service : services) {
      Map<Integer, LongSummaryStatistics> answers = new TreeMap<>();
      service.forEach(
          each -> {
            if (each.isAnswered() && window.hasAnswer(each.endedNs())) {
              answers
                  .computeIfAbsent(each.process(), _ -> new LongSummaryStatistics())
                  .accept(each.endedNs());
            }
          });
      rate += answers.values().stream().mapToDouble(each -> ofProcess(each, window)).sum();
    }
    return rate;
  }

  private static double ofProcess(LongSummaryStatistics answers, Window window) {
    double cycleNs =
        (double) (answers.getMax() - answers.getMin()) / Math.max(1, answers.getCount() - 1);
    long edgeNs = Math.max(answers.getMin() - window.fromNs(), window.toNs() - answers.getMax());
    return edgeNs <= Math.ceil(cycleNs) ? 1e9 / cycleNs : window.perSecond(answers.getCount());
  }

  /** No answer can come before one round trip has passed, so a host's time counts from then. */
  static double ofOpenLoop(List<RequestTimes> services, Window window) {
    double rate = 0;
    for (RequestTimes service : services) {
      Map<Integer, Long> answers = new TreeMap<>();
      service.forEach(
          each -> {
            if (each.isAnswered() && window.hasAnswer(each.endedNs())) {
              answers.merge(each.host(), 1L, Long::sum);
            }
          });
      for (Map.Entry<Integer, Long> host : service.earliestAnswersNs().entrySet()) {
        long count = answers.getOrDefault(host.getKey(), 0L);
        rate += count == 0 ? 0 : window.from(host.getValue()).perSecond(count);
      }
    }
    return rate;
  }
}
