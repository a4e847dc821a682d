package io.quorate.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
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
import java.util.regex.Pattern;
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
    return split(line);
  }

  private static List<String> split(String line) {
    return Pattern.compile("'([^']*)'|[^\\s\\\\]+")
        .matcher(line)
        .results()
        .map(word -> word.group(word.group(1) == null ? 0 : 1))
        .toList();
  }

  private static List<Double> curve(
      List<Map<String, String>> rows, String baseline, String column) {
    return rows.stream()
        .filter(row -> baseline.equals(nameOf(row)))
        .map(row -> SweepTables.figure(row, column))
        .toList();
  }

  private static String nameOf(Map<String, String> row) {
    return row.getOrDefault("curve", row.getOrDefault("baseline", ""));
  }

  private static void assertNear(List<Double> figures, double... expected) {
    assertThat(figures).hasSize(expected.length);
    for (int at = 0; at < expected.length; at++) {
      assertThat(figures.get(at)).isCloseTo(expected[at], withinPercentage(2));
    }
  }

  @Test
  @Tag("recorded")
  void switchesGainAsMuchAsTheyAreFasterThanHosts() throws IOException {
    List<Map<String, String>> rows = run("latency-throughput", "points.csv");
    List<String> all =
        List.of(
            "Paxos in hardware switches",
            "Paxos in software switches",
            "Paxos on hosts",
            "unreplicated");

    assertNear(
        all.stream().map(each -> curve(rows, each, "p50-ms").getFirst()).toList(),
        0.73,
        0.75,
        0.84,
        0.53);
    assertNear(
        all.stream().map(each -> curve(rows, each, "answers-per-second").getLast()).toList(),
        100_000,
        33_333,
        33_333,
        100_000);
    assertThat(Invocation.ROOT.resolve("README.md"))
        .content()
        .contains("    examples/experiments/latency-throughput\n")
        .contains("0.75 ms, against 0.84 ms on hosts");
    Recorded.file(
        Invocation.ROOT.resolve("docs/pictures/latency-throughput.svg"),
        Files.readString(temp.resolve("latency-throughput/latency-throughput.svg")));
  }

  @Test
  void theRatiosOfNoPaxosAreThoseOfItsPaper() throws IOException, InterruptedException {
    ProcessBuilder script =
        new ProcessBuilder(Invocation.ROOT.resolve("examples/experiments/nopaxos").toString());
    script.environment().put("OUT", temp.toString());
    Process process = script.redirectErrorStream(true).start();
    String said = process.inputReader().readAllAsString();
    assertThat(process.waitFor()).as(said).isZero();

    double noPaxos = rates(5, "NOPaxos").getLast();
    List<Double> ratios =
        List.of(
            noPaxos / rates(5, "Paxos").getLast(),
            noPaxos / rates(5, "unreplicated").getLast(),
            rates(7, "NOPaxos").getLast() / noPaxos,
            rates(5, "Paxos with batches").getLast() / noPaxos);
    List<Double> ofPaper = List.of(4.7, 0.98, 1.0, 0.81);
    for (int at = 0; at < ratios.size(); at++) {
      assertThat(ratios.get(at)).isCloseTo(ofPaper.get(at), withinPercentage(15));
    }
    assertNear(ratios, 5.0, 1.0, 0.91, 0.79); // As in the manual.
    assertNear(rates(7, "Paxos"), 50_000, 50_000, 50_000, 50_000);
    assertNear(rates(8, "NOPaxos"), 250_000, 250_000, 250_000, 250_000);
    assertNear(rates(8, "Paxos"), 83_333, 50_000, 35_714, 27_778);
  }

  private List<Double> rates(int figure, String name) throws IOException {
    Path table = temp.resolve("figure-" + figure).resolve("points.csv");
    return curve(SweepTables.read(table), name, "answers-per-second");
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
        wordsOf(name).stream()
            .map(word -> word.contains(" ") ? "'" + word + "'" : word)
            .collect(joining(" "))
            .replaceAll(" --vary clients=\\S+|clients=\\d+,", "")
            .replace("--duration 20s", "--duration 3s");
    List<String> words = split(line + " --seeds 1 --vary clients=" + clients);
    String varied = line.replaceFirst(".*--vary (\\S+)=.*", "$1");

    Map<String, List<Double>> curves =
        run(name, words, "points.csv").stream()
            .collect(
                groupingBy(
                    row ->
                        nameOf(row) + " " + row.getOrDefault(varied + "-percent", row.get(varied)),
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
