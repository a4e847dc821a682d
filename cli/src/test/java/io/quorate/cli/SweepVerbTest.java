package io.quorate.cli;

import static io.quorate.cli.SweepTables.figure;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SweepVerbTest {

  private static final String POD = "examples/experiments/pod.yaml";

  @TempDir private Path temp = Path.of("");

  /** Member 1 numbers the requests. That is correct as long as nothing fails. */
  @SuppressWarnings("NullAway.Init") // Set by start.
  static class Sequencer implements OrderingProtocol {
    ProtocolNode node;
    private long next;

    @Override
    public void start(ProtocolNode given, List<byte[]> saved) {
      node = given;
      node.follow(1);
    }

    @Override
    public void receive(int from, byte[] frame) {
      if (from != ProtocolNode.CLIENT) {
        decide(ByteBuffer.wrap(frame).getLong(), Arrays.copyOfRange(frame, 8, frame.length));
      } else if (node.id() == 1) {
        byte[] numbered = ByteBuffer.allocate(8 + frame.length).putLong(next).put(frame).array();
        node.send(2, numbered);
        node.send(3, numbered);
        decide(next++, frame);
      }
    }

    void decide(long slot, byte[] request) {
      node.decided(slot, request);
    }
  }

  /** Member 3 decides each request for the wrong slot too. */
  static final class Confused extends Sequencer {
    private byte[] first = {};

    @Override
    void decide(long slot, byte[] request) {
      first = first.length == 0 ? request : first;
      node.decided(slot, node.id() == 3 ? first : request);
    }
  }

  private Path out() {
    return temp.resolve("sweep");
  }

  private Invocation sweep(String options, String... more) {
    List<String> words = new ArrayList<>(List.of("sweep", "--out", out().toString()));
    words.addAll(List.of("--duration", "20ms", "--seeds", "1"));
    words.addAll(List.of(options.split(" ")));
    words.addAll(List.of(more));
    return Invocation.of(words.toArray());
  }

  private List<Map<String, String>> table(String name) throws IOException {
    return SweepTables.read(out().resolve(name));
  }

  static String source(Class<?> protocol) throws URISyntaxException {
    return Path.of(protocol.getProtectionDomain().getCodeSource().getLocation().toURI())
        + ":"
        + protocol.getName();
  }

  @Test
  void oneCommandComparesSwitchesWithBothBaselines() throws IOException {
    Invocation call = sweep(POD + " --vary clients=1,2 --seeds 1..2");

    assertThat(call.exitCode()).as(call.err()).isZero();
    assertThat(call.err()).contains("6 points, 12 runs", "run 1 of 12");
    assertThat(table("runs.csv")).hasSize(12);
    assertThat(table("points.csv"))
        .filteredOn(row -> "1".equals(row.get("clients")))
        .extracting(row -> row.get("baseline") + " " + (int) (1_000 * figure(row, "p50-ms")))
        .containsExactly("switches 850", "hosts 1151", "unreplicated 530");
    assertThat(out().resolve("latency-throughput.svg"))
        .content()
        .contains("Paxos on hosts", "median latency (ms)", "throughput (answers/s)", "10us");
    assertThat(out().resolve("index.html")).content().contains("<svg", "points.csv");
  }

  @Test
  void eachCurveHasItsOwnSettingsAndAVariedValueOverridesThem() throws IOException {
    Invocation call =
        sweep(
            POD + " --set cost.member=0us --vary clients=1 --baseline unreplicated",
            "--curve",
            "slow,=--baseline hosts",
            "--curve",
            "as it is=",
            "--curve",
            "slow, =--set 'service.delivery=state machine' --set=cost.member=100us --workload kv:clients=9");

    assertThat(call.exitCode()).as(call.err()).isZero();
    assertThat(call.err()).containsOnlyOnce("is replaced").contains("\"slow,\" is replaced");
    assertThat(table("points.csv"))
        .extracting(row -> row.get("curve") + " " + (int) (1_000 * figure(row, "p50-ms")))
        .containsExactly("slow, 1120", "as it is 820", "unreplicated 530");
    assertThat(table("points.csv").getFirst()).containsEntry("busiest", "T1");
    assertThat(out().resolve("latency.svg")).content().contains("as it is", "Simulated");
    assertThat(out().resolve("latency-print.svg"))
        .content()
        .contains("as it is")
        .doesNotContain("Simulated");
  }

  @Test
  void aBaselineThatReplacesACurveOfItsNameSaysSo() {
    Invocation call =
        sweep(
            POD
                + " --vary clients=1 --curve unreplicated=--set=cost.host=1us --baseline unreplicated");

    assertThat(call.err()).contains("\"unreplicated\" is replaced");
  }

  @Test
  void eachClientHostHasItsLatency() throws IOException {
    Path file = temp.resolve("two.yaml");
    Files.writeString(
        file,
        Files.readString(Invocation.ROOT.resolve(POD))
            .replace("\nhosts:\n", "\nhosts:\n  - {client: far, on: E, latency: 1ms}\n"));

    Invocation call = sweep(file + " --baseline switches --vary clients=1 --duration 100ms");

    assertThat(call.exitCode()).as(call.err()).isZero();
    assertThat(table("client-hosts.csv"))
        .extracting(row -> row.get("host") + " " + Math.round(10 * figure(row, "p50-ms")))
        .containsExactly("c1 9", "far 28");
    assertThat(table("distribution.csv"))
        .map(row -> Math.round(10 * figure(row, "latency-ms")))
        .hasSize(101)
        .isSorted()
        .contains(9L, 28L);
    assertThat(out().resolve("client-hosts.svg")).content().contains("far", "client host");
  }

  @Test
  void theJsonHasEachPointWithItsRanges() throws IOException {
    Invocation call = sweep(POD + " --baseline hosts --vary clients=1 --json");

    assertThat(JsonValues.of(call.out()))
        .containsEntry("/outcome", "fine")
        .containsEntry("/points/0/values/baseline", "hosts")
        .containsKeys("/points/0/p50-ms/median", "/points/0/answers-per-second/greatest");
  }

  @Test
  void theCommandOfARowRepeatsItsFigures() throws IOException {
    var _ =
        sweep(
            "wan-three-kv --baseline hosts --vary links.loss=2% --vary paxos.leader=S2 --seeds 7"
                + " --set cost.host=5us --workload kv:reads=0 --duration 100ms --warm-up 20ms");
    Map<String, String> row = table("runs.csv").getFirst();

    String command =
        requireNonNull(row.get("command")).replace("./quorate ", "") + " --no-out --json";
    Map<String, String> again = JsonValues.of(Invocation.of((Object[]) command.split(" ")).out());

    assertThat(row).containsEntry("links.loss-percent", "2").containsEntry("paxos.leader", "S2");
    assertThat(figure(row, "frames-lost")).isPositive();
    assertThat(again).containsEntry("/frames-lost", row.get("frames-lost"));
    assertThat(figure(again, "/latency-ns/mean") / 1e6)
        .isCloseTo(figure(row, "mean-ms"), within(1e-6));
  }

  @Test
  void theFilesDoNotDependOnTheNumberOfJobs() throws IOException {
    String options = "wan-three-kv --baseline switches --vary clients=1,2,3 --seeds 1..2 --jobs ";
    var _ = sweep(options + 1);
    Path first = Files.move(out(), temp.resolve("first"));
    var _ = sweep(options + 4);

    for (String file : List.of("runs.csv", "points.csv", "throughput.svg")) {
      assertThat(out().resolve(file)).hasSameBinaryContentAs(first.resolve(file));
    }
  }

  @Test
  void aUsersProtocolIsAFurtherCurveAndItsViolationFailsTheSweep()
      throws IOException, URISyntaxException {
    Invocation call =
        sweep(
            POD + " --set service.delivery=packets --baseline switches --vary clients=1",
            "--protocol=" + source(Sequencer.class),
            "--protocol=" + source(Confused.class));

    assertThat(call.exitCode()).as(call.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(table("points.csv"))
        .extracting(row -> row.get("verdict"))
        .containsExactly("fine", "fine", "violation");
    assertThat(call.field("run it again")).contains("--protocol '" + out(), "Confused");
    assertThat(call.field("reason")).startsWith("agreement, at ");
    assertThat(table("points.csv").getLast()).containsEntry("reason", call.field("reason"));
    assertThat(out().resolve("latency.svg")).content().contains("Sequencer in switches");
  }

  /** The sequencer's first member receives one message for each request. */
  @Test
  void aUsersProtocolTakesTheMembersCost() throws IOException, URISyntaxException {
    Invocation call =
        sweep(
            POD
                + " --set service.delivery=packets --set cost.host=0us --vary cost.member=100us,200us"
                + " --workload kv:clients=32 --duration 100ms",
            "--baseline=" + source(Sequencer.class));

    assertThat(call.exitCode()).as(call.err()).isZero();
    List<Map<String, String>> rows = table("points.csv");
    assertThat(figure(rows.getFirst(), "answers-per-second")).isCloseTo(10_000, within(200.0));
    assertThat(figure(rows.getLast(), "answers-per-second")).isCloseTo(5_000, within(100.0));
  }

  @Test
  void aRunOfAUsersProtocolIsReplayed() throws URISyntaxException {
    Path run = temp.resolve("run");
    Invocation first =
        Invocation.of(
            "run",
            "wan-three",
            "--protocol",
            source(Sequencer.class),
            "--duration",
            "20ms",
            "--out",
            run);

    Invocation again = Invocation.of("replay", run);

    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(again.field("digest")).isEqualTo(first.field("digest"));
  }

  @Test
  void anUnknownOutcomeHasItsReason() {
    Invocation call = sweep(POD + " --baseline switches --vary requests=1000");

    assertThat(call.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(call.field("reason")).contains("ended before it had all its faults and requests");
  }

  @Test
  void theManualNamesEveryColumn() throws IOException {
    var _ = sweep(POD + " --baseline switches --interval 10ms");
    String manual = Files.readString(Invocation.ROOT.resolve("docs/reference/results.md"));

    for (String file : List.of("runs.csv", "points.csv", "over-time.csv")) {
      assertThat(table(file).getFirst().keySet())
          .filteredOn(column -> !column.matches("baseline|.*-least|.*-greatest"))
          .allSatisfy(column -> assertThat(manual).contains("`" + column + "`"));
    }
  }

  @Test
  @Tag("slow")
  void anOverloadIsMarked() throws IOException {
    Invocation call = sweep(POD + " --baseline switches --vary rate=10000,60000 --duration 50ms");

    assertThat(call.exitCode()).as(call.err()).isZero();
    assertThat(table("points.csv"))
        .extracting(row -> row.get("overloaded"))
        .containsExactly("false", "true");
    assertThat(out().resolve("latency-throughput.svg")).content().contains("overloaded");
  }

  @Test
  void whatTheFiguresAssumeIsSaid() {
    Invocation call = sweep("wan-three-kv --baseline hosts --vary clients=1");

    assertThat(call.out())
        .contains("processing takes no time", "no link for S1-host", "fewer than ten round trips");
  }

  @Test
  void aServiceThatHasLostItsOnlyCopySaysSo() throws IOException {
    Path crash =
        Files.writeString(
            temp.resolve("crash.yaml"), "faults: [{at: 5ms, crash: leader, for: 5ms}]");

    Invocation call = sweep(POD + " --baseline unreplicated --vary clients=1 --faults " + crash);

    assertThat(call.out()).contains("has lost its state", "requests that got no answer");
    assertThat(figure(table("points.csv").getFirst(), "longest-wait-ms")).isBetween(14.0, 16.0);
  }

  @Test
  void theTablesCountUnansweredRequests() throws IOException {
    Path crash =
        Files.writeString(temp.resolve("crash.yaml"), "faults: [{at: 8ms, crash: leader}]");

    Invocation call = sweep(POD + " --baseline unreplicated --vary rate=20000 --faults " + crash);

    Map<String, String> row = table("points.csv").getFirst();
    assertThat(figure(row, "requests-unanswered") / figure(row, "requests-measured"))
        .isCloseTo(2 / 3.0, within(0.1));
    assertThat(call.out()).containsPattern("(?s)unanswered.* \\d\\d\\.\\d%");
  }

  /** A value of 500 bytes leaves no room for a second one. */
  @Test
  void refusedRequestsAreCountedAndAreNoThroughput() throws IOException {
    Invocation call =
        sweep(
            POD
                + " --baseline switches --vary bytes=500 --workload kv:keys=1,reads=0,puts=0,cas=0,deletes=0");

    Map<String, String> row = table("points.csv").getFirst();
    assertThat(figure(row, "requests-refused"))
        .isPositive()
        .isEqualTo(figure(row, "requests-measured"));
    assertThat(row).containsEntry("answers-per-second", "0").containsEntry("p50-ms", "");
    assertThat(call.out())
        .contains("100.0%", "would be longer than 512")
        .doesNotContain("lower the load");
  }

  @Test
  void aShortRunLeavesOutTheFirstRoundTripsToServers() throws IOException {
    var _ =
        sweep(
            POD
                + " --baseline switches --vary clients=1 --set service.delivery=packets --duration 10ms");

    Map<String, String> row = table("points.csv").getFirst();
    assertThat(figure(row, "answers-per-second"))
        .isCloseTo(1_000 / figure(row, "p50-ms"), within(20.0));
  }

  @Test
  void aFileNameStaysTextInThePageAndTheTables() throws IOException {
    Path faults = Files.writeString(temp.resolve("<b>&\"x.yaml"), "faults: []\n");

    Invocation call = sweep(POD + " --baseline switches", "--vary=faults=none," + faults);

    assertThat(call.exitCode()).as(call.err()).isZero();
    assertThat(out().resolve("index.html")).content().contains("&lt;b&gt;").doesNotContain("<b>");
    assertThat(table("points.csv").getLast()).containsEntry("faults", faults.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --vary clinets=1,2                | did you mean "clients"?
          --vary loss=1%,2%                 | did you mean "links.loss"?
          --vary paxos.bacth=1,2            | did you mean "batch"?
          --vary clients=1,2,0              | clients is out of range
          --vary paxos.leader=T1,T9         | no switch is called "T9"
          --vary bytes=64,513               | would refuse every such value
          --vary bytes=64,500 --set mtu=600 | do not fit a message
          --vary clients=1,1                | has a value twice
          --vary rate=10,000                | write 10000 for 10,000
          --vary clients                    | is not of the form
          --baseline switches,host          | did you mean "hosts"?
          --seeds 1..1000                   | too many runs
          --seeds 0..9223372036854775807    | too many runs
          --vary keys=1,2,3,4,5,6 --vary reads=1,2,3,4,5,6 --vary bytes=1,2,3,4,5,6 | 648 points are too many
          --warm-up 1s                      | --warm-up
          --live --mininet                  | cannot be combined
          --mininet                         | leave the file out
          --live --protocol a.jar:A         | needs service hosts
          --set clients=4                   | write --workload kv:clients=4
          --vary paxos.members=3,1          | paxos.members=1: conflicts with
          --curve fast                      | is not of the form NAME=OPTIONS
          --curve a=--seed=2                | --seed is the same for all curves
          --curve a=--set=paxos.bacth=1     | did you mean "batch"?
          --curve a=--help                  | make no run
          --curve a= --curve b=-h           | make no run
          -- --help                         | make no run
          --curve a= --vary curve=b         | no curve is called "b"
          --jobs 0                          | is out of range
          -- --knobz                        | unknown option '--knobz'
          """)
  void aMistakeIsRefusedBeforeAnythingRuns(String options, String message) {
    aMistakeIsRefused(POD + " " + options, message);
  }

  private void aMistakeIsRefused(String options, String message) {
    Invocation call = sweep(options);

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err()).contains(message).hasLineCount(1);
    assertThat(out()).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --vary links.loss=1%,2%                        | cannot be changed in Mininet
          --vary paxos.bacth=1,2                         | did you mean "batch"?
          --vary paxos.batch=1,0                         | paxos.batch=0
          --vary paxos.durability=durable,lasting        | write durable, or volatile
          --vary paxos.members=3,5 -- --switches a,b,c   | which names 3
          """)
  void soIsAMistakeInMininet(String options, String message) {
    aMistakeIsRefused("--mininet " + options, message);
  }

  @Test
  void aDirectoryThatExistsIsKept() throws IOException {
    Path mine = Files.writeString(Files.createDirectory(out()).resolve("runs.csv"), "mine");

    assertThat(sweep(POD).err()).contains("already exists");
    assertThat(mine).hasContent("mine");
  }
}
