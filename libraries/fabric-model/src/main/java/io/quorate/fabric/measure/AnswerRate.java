package io.quorate.fabric.measure;

import io.quorate.fabric.measure.RequestTimes.Request;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/** Answers a second inside a window, without refusals. Short windows get no rounding error. */
final class AnswerRate {

  private AnswerRate() {}

  /**
   * Closed-loop processes often run in step, so a short window would count one round too many or
   * too few. A process that was steady at both edges therefore counts with its own pace.
   */
  static double ofClosedLoop(List<RequestTimes> services, Window window) {
    double rate = 0;
    for (RequestTimes service : services) {
      rate +=
          answers(service, window, Request::process).values().stream()
              .mapToDouble(each -> ofProcess(each, window))
              .sum();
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
      Map<Integer, LongSummaryStatistics> answers = answers(service, window, Request::host);
      for (Map.Entry<Integer, Long> host : service.earliestAnswersNs().entrySet()) {
        LongSummaryStatistics its = answers.get(host.getKey());
        rate += its == null ? 0 : window.from(host.getValue()).perSecond(its.getCount());
      }
    }
    return rate;
  }

  /** An overloaded service works from the start, so the time before its first answer counts too. */
  static double ofOverload(List<RequestTimes> services, Window window) {
    return window.perSecond(
        services.stream()
            .flatMap(each -> answers(each, window, Request::host).values().stream())
            .mapToLong(LongSummaryStatistics::getCount)
            .sum());
  }

  /** The times of the window's answers, for each process or host. */
  private static Map<Integer, LongSummaryStatistics> answers(
      RequestTimes service, Window window, ToIntFunction<Request> sender) {
    Map<Integer, LongSummaryStatistics> answers = new TreeMap<>();
    service.forEach(each -> {
      if (each.isServed() && window.hasAnswer(each.endedNs())) {
        answers
            .computeIfAbsent(sender.applyAsInt(each), _ -> new LongSummaryStatistics())
            .accept(each.endedNs());
      }
    });
    return answers;
  }
}
