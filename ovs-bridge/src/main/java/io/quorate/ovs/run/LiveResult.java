package io.quorate.ovs.run;

import io.quorate.check.history.History;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.verdict.JudgedHistory;
import io.quorate.ovs.replay.ReplayedRun;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The result of a live run.
 *
 * @param problems messages about unanswered requests, lagging replicas and dead processes
 * @param unchecked what the verdict does not cover, each with the reason
 * @param figures further lines for the run's summary, as label and text, in display order
 * @param faults the schedule to save; a target such as "leader" is replaced by the member it hit
 * @param numbers the counts and the measurement, by their JSON keys
 */
public record LiveResult(
    List<ServiceResult> services,
    ReplayedRun replayed,
    List<String> problems,
    List<String> unchecked,
    Map<String, String> figures,
    FaultSchedule faults,
    Map<String, Object> numbers) {

  /**
   * The verdicts of a live run about one replicated service. {@code hosts}, the logs of the service
   * hosts, is empty if the service runs inside the switches.
   */
  public record ServiceResult(int group, JudgedHistory judged, HostLogs hosts, HostVerdict said) {

    public Verdict verdict() {
      return judged.verdict();
    }

    public History history() {
      return judged.history();
    }

    boolean isWrong() {
      return verdict() instanceof Verdict.Invalid
          || !hosts.differences().isEmpty()
          || !said.violations().isEmpty();
    }
  }

  public LiveResult {
    services = List.copyOf(services);
    problems = List.copyOf(problems);
    unchecked =
        Stream.concat(
                unchecked.stream(),
                services.stream().flatMap(each -> each.hosts().unchecked().stream()))
            .distinct()
            .toList();
    figures = Collections.unmodifiableMap(new LinkedHashMap<>(figures));
    numbers = Collections.unmodifiableMap(new LinkedHashMap<>(numbers));
  }

  LiveResult withFigure(String label, String text) {
    Map<String, String> more = new LinkedHashMap<>(figures);
    more.put(label, text);
    return new LiveResult(services, replayed, problems, unchecked, more, faults, numbers);
  }

  public RunOutcome outcome() {
    boolean wrong =
        !problems.isEmpty()
            || !replayed.isFine()
            || services.stream().anyMatch(ServiceResult::isWrong);
    if (wrong) {
      return RunOutcome.VIOLATION;
    }
    return !unchecked.isEmpty()
            || figures.containsKey(Label.LEFT_OUT.word())
            || services.stream().anyMatch(each -> each.judged().outcome() == RunOutcome.UNKNOWN)
        ? RunOutcome.UNKNOWN
        : RunOutcome.FINE;
  }
}
