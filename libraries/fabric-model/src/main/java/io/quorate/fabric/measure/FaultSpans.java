package io.quorate.fabric.measure;

import io.quorate.check.history.Annotation;
import io.quorate.check.history.History;
import io.quorate.fabric.report.Line;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** When the faults of a run began and ended, as its JSON lists them. */
final class FaultSpans {

  private FaultSpans() {}

  /** A fault that takes no time, or that outlasted the run, has no {@code to-ns}. */
  static List<Map<String, Object>> in(History history) {
    List<Map<String, Object>> spans = new ArrayList<>();
    Map<String, ArrayDeque<Map<String, Object>>> active = new LinkedHashMap<>();
    for (Annotation mark : history.annotations()) {
      String fault = String.valueOf(mark.value());
      var alike = active.computeIfAbsent(fault, _ -> new ArrayDeque<>());
      if (mark.f().equals("start")) {
        spans.add(new LinkedHashMap<>(Line.object("fault", fault, "from-ns", mark.timeNs())));
        alike.add(spans.getLast());
      } else if (!alike.isEmpty()) {
        alike.remove().put("to-ns", mark.timeNs());
      }
    }
    return spans;
  }
}
