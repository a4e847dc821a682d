package io.quorate.fabric.cause;

import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Says which faults a failure needs or, if that was not tried, which came before it. */
final class FaultSentence {
  private static final int NAMED_MAX = 6;

  private FaultSentence() {}

  static String of(@Nullable NeededFaults needed, EventGraph graph) {
    if (needed == null || (!needed.isMinimal() && needed.faults().size() == needed.among())) {
      return untried(graph);
    }
    int count = needed.faults().size();
    String faults =
        ": " + latest(needed.faults().stream().map(FaultSentence::marked).toList()) + ".";
    if (count == 0) {
      return needed.among() == 0
          ? "The failure needs no fault."
          : "The failure needs none of the run's faults.";
    }
    if (count == needed.among()) {
      return count == 1
          ? "The failure needs the run's one fault" + faults
          : "The failure needs each of the run's " + count + " faults" + faults;
    }
    String enough =
        "The failure needs just %s of the run's %s faults".formatted(count, needed.among());
    return enough + (needed.isMinimal() ? "" : ", or perhaps fewer") + faults;
  }

  /** Schedules also hold what an operator asks for, which is no fault to a reader. */
  private static String marked(String fault) {
    return fault.matches("at \\S+ (reconfigure|hand-over) .*")
        ? fault + " (an operator's request)"
        : fault;
  }

  private static String untried(EventGraph graph) {
    List<String> faults =
        graph.events().stream()
            .filter(each -> each.kind() == Kind.FAULT)
            .filter(each -> !each.event.text().matches("(?s)(over:|starts|resumed|restarted).*"))
            .map(FaultSentence::describe)
            .toList();
    return faults.isEmpty()
        ? "No fault is recorded before it."
        : "It is not known which of the faults before it are needed: " + latest(faults) + ".";
  }

  private static String describe(Occurrence fault) {
    String text = fault.event.text();
    return "at "
        + Words.seconds(fault.event.timeNs())
        + " "
        + (text.contains(fault.node()) ? text : fault.node() + " " + text);
  }

  private static String latest(List<String> faults) {
    int earlier = Math.max(0, faults.size() - NAMED_MAX);
    return (earlier == 0 ? "" : earlier + " earlier, then ")
        + String.join("; ", faults.subList(earlier, faults.size()));
  }
}
