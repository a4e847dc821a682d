package io.quorate.fabric.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.trace.TraceEvent.Detail;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PerfettoWriterTest {

  @TempDir private Path temp = Path.of("");

  private List<JsonObject> export(
      Predicate<TraceEvent> filter, long fromNs, long toNs, TraceEvent... events) {
    Path file = temp.resolve("timeline.jsonl");
    try (TimelineWriter timeline = TimelineWriter.create(file)) {
      List.of(events).forEach(timeline::log);
    }
    StringBuilder out = new StringBuilder();
    PerfettoWriter.write(file, filter, fromNs, toNs, List.of(), out);
    return JsonText.object(out.toString()).objects("traceEvents").stream()
        .filter(each -> !each.text("ph").equals("M"))
        .toList();
  }

  private List<JsonObject> export(TraceEvent... events) {
    return export(_ -> true, 0, Long.MAX_VALUE, events);
  }

  private static List<String> rows(List<JsonObject> events) {
    return events.stream()
        .map(each ->
            "%s %d %s %s"
                .formatted(
                    each.text("ph"),
                    each.number("tid"),
                    each.fraction("ts"),
                    each.has("name") ? each.text("name") : "")
                .strip())
        .toList();
  }

  @Test
  void aMessageIsAFlowFromItsDepartureToItsArrival() {
    Detail detail = new Detail(1_001, "S1", "S2", "", "", "");
    TraceEvent arrival = new TraceEvent(2_500, "S2", Kind.RECEIVE, "S1", 7, "", "ACCEPT", detail);

    List<JsonObject> events = export(arrival, arrival);

    assertThat(rows(events)).startsWith("X 1 1.001 ACCEPT to S2", "X 2 2.5 ACCEPT");
    assertThat(events).extracting(each -> each.number("bind_id")).containsExactly(1L, 1L, 2L, 2L);
    assertThat(events.get(0).flag("flow_out")).isTrue();
    assertThat(events.get(1).flag("flow_in")).isTrue();
  }

  @Test
  void overlappingSpansGetAThreadEach() {
    List<JsonObject> events =
        export(
            TraceEvent.at(1_000, "c1", Kind.REQUEST, "c1.0 1 get a"),
            TraceEvent.at(2_000, "c1", Kind.REQUEST, "c1.1 1 get b"),
            TraceEvent.at(3_000, "c1", Kind.REPLY, "c1.0 1 none"),
            TraceEvent.at(3_000, "c1", Kind.REQUEST, "c1.0 2 get c"),
            TraceEvent.at(4_000, "c1", Kind.REPLY, "c1.1 1 none"));

    assertThat(rows(events))
        .containsExactly(
            "B 1 1.0 c1.0 1 get a",
            "E 1 3.0",
            "B 2 2.0 c1.1 1 get b",
            "E 2 4.0",
            "B 1 3.0 c1.0 2 get c",
            "E 1 4.0");
    assertThat(events.get(4).object("args").text("end")).isEqualTo("unfinished");
  }

  @Test
  void faultsAreCutToTheTimesAndFiltered() {
    List<JsonObject> events =
        export(
            event -> !event.node().equals("S2"),
            2_000,
            5_000,
            TraceEvent.at(1_000, "", Kind.FAULT, "partition S1 | S2"),
            TraceEvent.at(2_000, "S2", Kind.FAULT, "paused"),
            TraceEvent.at(3_000, "S1", Kind.FAULT, "crashed"),
            TraceEvent.at(3_500, "S1", Kind.FAULT, "flow-wipe S1"),
            TraceEvent.at(4_000, "S1", Kind.FAULT, "restarted"),
            TraceEvent.at(9_000, "", Kind.FAULT, "over: partition S1 | S2"));

    assertThat(rows(events))
        .containsExactly(
            "X 1 3.5 flow-wipe S1",
            "B 2 3.0 crashed",
            "E 2 4.0",
            "B 3 2.0 partition S1 | S2",
            "E 3 5.0");
  }

  @Test
  void aUsersTextCannotBreakTheFile() {
    String name =
        export(TraceEvent.at(0, "S1", Kind.NOTE, "\"a\1\ud800\\")).getFirst().text("name");

    assertThat(name).isEqualTo("\"a\\u0001\\ud800\\ ");
  }
}
