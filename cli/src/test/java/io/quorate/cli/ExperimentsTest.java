package io.quorate.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shipped experiments show what the manual says, and what the sums of their links give. */
@Tag("long")
final class ExperimentsTest {

  @TempDir private Path temp = Path.of("");

  /** Runs the sweep of a script, and returns the rows of one of its tables. */
  private List<Map<String, String>> run(String name, String table) throws IOException {
    return run(name, wordsOf(name), table);
  }

  private List<Map<String, String>> run(String name, List<String> given, String table)
      throws IOException {
    List<String> words = new ArrayList<>(given);
    words.addAll(List.of("--out", temp.resolve(name).toString()));

    Invocation call = Invocation.of(words.toArray());

    assertThat(call.exitCode()).as(call.out() + call.err()).isZero();
    return SweepTables.read(temp.resolve(name).resolve(table));
  }

  private static List<String> wordsOf(String name) throws IOException {
    String script = Files.readString(Invocation.ROOT.resolve("examples/experiments/" + name));
    String line = script.replaceFirst("(?s).*\n\\./quorate (.*) \"\\$@\"\n", "$1");
    return List.of(line.split("[\\s\\\\]+"));
  }

  private static List<Double> curve(
      List<Map<String, String>> rows, String baseline, String column) {
    return rows.stream()
        .filter(row -> baseline.equals(row.get("baseline")))
        .map(row -> SweepTables.figure(row, column))
        .toList();
  }

  private static void assertNear(List<Double> figures, double... expected) {
    assertThat(figures).hasSize(expected.length);
    for (int at = 0; at < expected.length; at++) {
      assertThat(figures.get(at)).isCloseTo(expected[at], withinPercentage(2));
    }
  }

  @Test
  @Tag("recorded")
  void switchesSaveTheHostsLinksAndHaveTheSameHighestRate() throws IOException {
    List<Map<String, String>> rows = run("latency-throughput", "points.csv");

    List<String> all = List.of("switches", "hosts", "unreplicated");
    assertNear(
        all.stream().map(each -> curve(rows, each, "p50-ms").getFirst()).toList(),
        0.85,
        1.15,
        0.53);
    assertNear(
        all.stream().map(each -> curve(rows, each, "answers-per-second").getLast()).toList(),
        33_333,
        33_333,
        100_000);
    assertThat(Invocation.ROOT.resolve("README.md"))
        .content()
        .contains("./quorate " + String.join(" ", wordsOf("latency-throughput")) + "\n")
        .contains("0.85 ms in the switches, 1.15 ms on hosts, and 0.53 ms without replication");
    Recorded.file(
        Invocation.ROOT.resolve("docs/pictures/latency-throughput.svg"),
        Files.readString(temp.resolve("latency-throughput/latency-throughput.svg")));
  }

  @Test
  void lossLowersTheRateAndIsCounted() throws IOException {
    List<Map<String, String>> rows = run("loss", "points.csv");

    for (String baseline : List.of("switches", "hosts", "unreplicated")) {
      List<Double> rates = curve(rows, baseline, "answers-per-second");
      assertThat(rates.getLast()).isLessThan(0.8 * rates.getFirst());
      assertThat(curve(rows, baseline, "frames-lost")).isSorted().last().isNotEqualTo(0.0);
    }
  }

  @Test
  void theLeaderReceivesOneMessageForEachMember() throws IOException {
    List<Map<String, String>> rows = run("members", "points.csv");

    assertNear(curve(rows, "switches", "answers-per-second"), 33_333, 20_000, 14_286, 11_111);
    assertNear(curve(rows, "hosts", "answers-per-second"), 33_333, 20_000, 14_286, 11_111);
  }

  @Test
  void aRequestGoesToTheLeaderAndOnToItsSecondNearestPeer() throws IOException {
    List<Map<String, String>> rows = run("leader-place", "points.csv");

    assertNear(curve(rows, "switches", "p50-ms"), 1 + 70, 17 + 84, 71 + 70, 141 + 110, 251 + 180);
  }

  @Test
  void theRateReturnsAfterAFailOver() throws IOException {
    List<Map<String, String>> rows = run("fail-over", "over-time.csv");

    for (String baseline : List.of("switches", "hosts")) {
      List<Double> rates = curve(rows, baseline, "answers-per-second");
      assertThat(rates.subList(31, 35)).containsOnly(0.0);
      assertThat(sum(rates.subList(80, 100)))
          .isCloseTo(sum(rates.subList(10, 30)), withinPercentage(2));
    }
  }

  /** The clients grow fourfold, from below the highest rate to as many as a host may have. */
  @ParameterizedTest
  @CsvSource({
    "latency-throughput, '16,64,256'",
    "latency-throughput, '32,128,512'",
    "loss, '62,250,1000'",
    "members, '16,64,256'",
    "fail-over, '32,128'",
    "leader-place, '250,1000'"
  })
  void fourTimesTheClientsKeepTheRate(String name, String clients) throws IOException {
    String line =
        String.join(" ", wordsOf(name))
            .replaceAll(" --vary clients=\\S+|clients=\\d+,", "")
            .replace("--duration 20s", "--duration 3s");
    String[] words = (line + " --seeds 1 --vary clients=" + clients).split(" ");
    String varied = line.replaceFirst(".*--vary (\\S+)=.*", "$1");

    Map<String, List<Double>> curves =
        run(name, List.of(words), "points.csv").stream()
            .collect(
                groupingBy(
                    row -> row.get("baseline") + " " + row.get(varied),
                    mapping(row -> SweepTables.figure(row, "answers-per-second"), toList())));

    assertThat(curves)
        .hasSizeGreaterThan(1)
        .allSatisfy((_, rates) -> {
          assertThat(rates).hasSameSizeAs(clients.split(","));
          for (int at = 1; at < rates.size(); at++) {
            assertThat(rates.get(at)).as("%s", curves).isGreaterThan(0.95 * rates.get(at - 1));
          }
        });
  }

  private static double sum(List<Double> rates) {
    return rates.stream().mapToDouble(Double::doubleValue).sum();
  }
}
