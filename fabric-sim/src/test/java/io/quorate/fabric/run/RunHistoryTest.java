package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.history.Keying;
import io.quorate.check.history.Tagged;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program sees in a run's history, in memory and in both kinds of file. */
final class RunHistoryTest {

  private static final History RECORDED =
      Run.execute(
              new Scenario(
                  FabricFile.read(
                      Path.of(System.getProperty("quorate.root"), "fabrics/wan-three-kv.yaml")),
                  Workload.parse("kv"),
                  FaultSchedule.NONE,
                  1,
                  200_000_000),
              Outputs.NONE,
              Progress.NONE,
              Budget.of(Duration.ofMinutes(1)))
          .history();

  private static History from(String source) {
    if (source.equals("memory")) {
      return RECORDED;
    }
    StringWriter text = new StringWriter();
    if (source.equals("edn")) {
      HistoryWriter.writeEdn(RECORDED, text);
    } else {
      HistoryWriter.writeJsonLines(RECORDED, text);
    }
    return HistoryReader.read("run", new StringReader(text.toString()), Keying.DETECT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "edn", "json"})
  void theCompletionOfEveryWriteRepeatsItsArgument(String source) {
    Map<Integer, @Nullable Object> arguments = new HashMap<>();
    Set<String> seen = new TreeSet<>();
    for (Event event : from(source).events()) {
      if (event.type() == EventType.INVOKE) {
        arguments.put(event.process(), event.value());
      } else if (!event.f().equals("get")) {
        assertThat(event.value()).as("%s", event).isEqualTo(arguments.get(event.process()));
        seen.add(event.f() + " " + event.type());
      }
    }

    assertThat(seen).contains("put OK", "append OK", "delete OK", "cas OK", "cas FAIL");
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "edn", "json"})
  void claimsHaveAnAccessorOfTheirOwn(String source) {
    History history = from(source);
    Set<String> seen = new TreeSet<>();
    for (int operation = 0; operation < history.size(); operation++) {
      Tagged claim = history.claimOf(operation);
      assertThat(claim).isEqualTo(RECORDED.claimOf(operation));
      if (claim != null) {
        seen.add(history.call(operation).f() + " " + claim.tag());
      }
    }

    assertThat(seen).contains("cas old", "append new", "delete existed");
    assertThat(seen).noneMatch(each -> each.startsWith("get"));
  }
}
