package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs of single clients are one history, and independent histories are not. */
final class CheckClientLogsTest {
  private static final String RECORD =
      "{\"client\": WHO, \"op\": \"%s\", \"key\": \"%s\", \"value\": %s, \"start\": %s, \"end\": %s}";
  private static final String EVENTS =
      """
      {:process WHO, :type :invoke, :f :%1$s, :key "%2$s", :value %3$s, :time %4$s}
      {:process WHO, :type :ok, :f :%1$s, :key "%2$s", :value %3$s, :time %5$s}\
      """;
  private static final String UNTIMED = EVENTS.replaceAll(", :time %.\\$s", "");

  @TempDir private Path temp = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "records, 1, 2, a, b",
    "records, '\"ann\"', '\"bob\"', a, b",
    "records, null, null, a, b",
    "records, 0, 0, client-1, client-2",
    "events, 1, 2, a/log, b/log",
    "events, 0, 0, worker1, worker2",
    "events, 0, 0, client-1/history, client-2/history",
    "indexed, 1, 2, a, b"
  })
  void onlyTheJoinedLogsGetAVerdict(String form, String one, String other, String a, String b)
      throws IOException {
    for (int read = 1; read <= 2; read++) {
      Path first = log(a, form, one, "put x 1 10", "get x 1 20", "get x " + read + " 70");
      Path second = log(b, form, other, "put x 2 40", "get x 2 50");

      Invocation apart = Invocation.of("check", first, second);
      Invocation joined = Invocation.of("check", first, second, "--join");

      assertThat(apart.exitCode()).as(apart.out() + apart.err()).isEqualTo(ExitCode.UNKNOWN);
      assertThat(apart.out()).contains("2 unknown", "--join");
      assertThat(joined.exitCode())
          .as(joined.out() + joined.err())
          .isEqualTo(read == 1 ? ExitCode.VIOLATION : ExitCode.FINE);
    }
  }

  @Test
  void logsOfMachinesWithSeveralClientsAreOneHistory() throws IOException {
    concurrent("east", 1, 2, 10);
    concurrent("west", 3, 4, 12);

    assertThat(Invocation.of("check", temp).out()).contains("2 unknown", "--join");
    assertThat(Invocation.of("check", temp, "--join").exitCode()).isZero();
  }

  @Test
  void clientsMayNumberTheirThreadsAlike() throws IOException {
    Path first = concurrent("client-1", 0, 1, 10);
    Path second = concurrent("client-2", 0, 1, 12);
    Path run = concurrent("client-3-run-1", 0, 1, 10);
    Path otherRun = concurrent("client-3-run-2", 0, 1, 10);

    assertThat(Invocation.of("check", first, second).out()).contains("2 unknown", "--join");
    assertThat(Invocation.of("check", first, second, "--join").exitCode()).isZero();
    assertThat(Invocation.of("check", run, otherRun).out()).contains("2 fine");
  }

  @Test
  void aCompleteHistoryBesideTheLogsKeepsItsVerdict() throws IOException {
    concurrent("all", 1, 2, 10);
    log("c1", "records", "1", "put x 1 10");
    log("c2", "records", "2", "get x 1 11");

    assertThat(Invocation.of("check", temp).out()).contains("1 fine, 2 unknown");
  }

  @Test
  void independentHistoriesGetTheirOwnVerdicts() throws IOException {
    Path first = concurrent("run-1", 1, 2, 10);
    Path sameClients = concurrent("run-2", 1, 2, 10);
    Path later = concurrent("run-3", 3, 4, 100);
    Path alone = log("run-4", "records", "1", "put x 1 10", "get x 1 20");
    Path stale = log("run-5", "records", "1", "put x 1 10", "put x 2 20", "get x 1 30");
    Path otherKey = log("run-6", "records", "2", "put y 1 10", "get y 1 20");

    assertThat(Invocation.of("check", first, sameClients).out()).contains("2 fine");
    assertThat(Invocation.of("check", first, later).out()).contains("2 fine");
    assertThat(Invocation.of("check", alone, stale).out()).contains("1 fine, 1 wrong");
    assertThat(Invocation.of("check", alone, otherKey).out()).contains("2 fine");
    assertThat(Invocation.of("check", temp).out()).contains("5 fine, 1 wrong");
    assertThat(Invocation.of("check", Invocation.ROOT.resolve("histories")).out())
        .doesNotContain("--join");
  }

  @Test
  void logsWithoutTimesCannotBeJoined() throws IOException {
    log("a", "untimed", "1", "put x 1 10", "get x 2 30");
    Path second = log("b", "untimed", "2", "put x 2 20");

    assertThat(Invocation.of("check", temp).out()).contains("2 unknown", "give all events times");
    log("a", "events", "1", "put x 1 10", "get x 2 30");
    assertThat(Invocation.of("check", temp, "--join").err())
        .contains(second + ":1: an event without a time");
  }

  @ParameterizedTest
  @ValueSource(strings = {"records", "events"})
  void wholeAndFractionalTimesHaveOneUnit(String form) throws IOException {
    log("a", form, "1", "put x 1 10", "get x 2 70");
    log("b", form, "2", "put x 2 40.5");

    assertThat(Invocation.of("check", temp, "--join").exitCode()).isZero();
  }

  /** A history in which one client reads while another writes. */
  private Path concurrent(String name, int writer, int reader, int time) throws IOException {
    return Files.writeString(
        temp.resolve(name + ".log"),
        line(RECORD, "" + writer, "put x 1 " + time)
            + line(RECORD, "" + reader, "get x 1 " + (time + 1)));
  }

  /** Each call is a function, a key, a value and a start time. */
  private Path log(String name, String form, String client, String... calls) throws IOException {
    String template = form.equals("records") ? RECORD : form.equals("untimed") ? UNTIMED : EVENTS;
    List<String> lines = new ArrayList<>();
    for (String call : calls) {
      lines.addAll(line(template, client, call).lines().toList());
    }
    for (int i = 0; form.equals("indexed") && i < lines.size(); i++) {
      lines.set(i, lines.get(i).replace("}", ", :index " + i + "}"));
    }
    Files.createDirectories(temp.resolve(name).resolveSibling(""));
    return Files.write(temp.resolve(name + ".log"), lines);
  }

  private static String line(String template, String client, String call) {
    String[] words = call.split(" ", -1);
    long end = (long) Double.parseDouble(words[3]) + 5;
    return template.replace("WHO", client).formatted(words[0], words[1], words[2], words[3], end)
        + "\n";
  }
}
