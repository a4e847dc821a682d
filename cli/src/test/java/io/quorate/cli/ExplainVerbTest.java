package io.quorate.cli;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExplainVerbTest {
  @TempDir Path temp;

  @Test
  void printsTheStoryAsTextOrJson() throws IOException {
    Files.writeString(
        temp.resolve("summary.json"),
        """
        {"outcome": "violation", "violations": [{"invariant": "odd", "time-ns": 9, "what": "slot 3"}]}
        """);
    Files.writeString(
        temp.resolve("timeline.jsonl"),
        """
        {"time": 9, "node": "S1", "kind": "delivered", "slot": 3, "text": "delivered: no-op"}
        """);

    // Shrinking may leave a run without any request.
    Files.writeString(
        temp.resolve("history.edn"), "{:process :nemesis, :type :info, :f :start, :time 0}\n");

    Invocation text = Invocation.of("explain", temp);
    JsonObject cause =
        JsonText.object(Invocation.of("explain", temp, "--json").out()).object("cause");

    assertThat(text.exitCode()).isEqualTo(ExitCode.FINE);
    assertThat(text.out())
        .startsWith("Broken rule: odd: slot 3.\n")
        .contains("S1 delivers slot 3 = no-op.\n");
    assertThat(cause.number("slot")).isEqualTo(3);
    assertThat(cause.objects("story").getFirst().number("time-ns")).isEqualTo(9);
  }

  @Tag("long")
  @Test
  void aStaleReadIsTracedToItsLeaseAndItsFaults() throws IOException {
    Path run = ShrinkVerbTest.staleRead(temp);

    String text = Invocation.of("explain", run, "--story").out();

    assertThat(text.lines()).allMatch(line -> line.length() <= 120);
    assertThat(Invocation.of("explain", run).out())
        .contains("Key steps")
        .doesNotContain("The run failed at");
    assertThat(Files.readString(run.resolve("summary.txt")))
        .containsPattern("VIOLATION.*c1.0 \\d")
        .contains("NOT linearizable", "c1.0  ");
    List<String> lines = text.replace("\n    ", " ").lines().toList();
    assertThat(lines.get(0)).startsWith("Broken rule: fresh reads").contains("S1 answers", "c1.0");
    assertThat(lines.get(1)).contains("The failure needs", "clock-rate", "partition");
    assertThat(lines.get(2))
        .contains("relies on its lease", "has run out by the clocks of S2 and S3");
    assertThat(text).doesNotContainPattern("[0-9a-f]{8}");
    assertThat(lines.stream().dropWhile(line -> !line.isEmpty()))
        .filteredOn(line -> line.contains("ACCEPT"))
        .as("a line for each of the two writes")
        .hasSize(2);
    assertThat(Invocation.of("explain", run, "--steps").out().replace("\n    ", " ").lines())
        .hasSizeGreaterThan(lines.size())
        .hasSizeLessThanOrEqualTo(40);
  }

  @Tag("slow")
  @Test
  void aRunThatNamesAServiceIsNotRepeated() throws IOException {
    Path run = ShrinkVerbTest.staleRead(temp);
    Files.writeString(run.resolve("scenario.yaml"), "Service: NoSuchClass\n", APPEND);

    assertThat(Invocation.of("explain", run).out()).contains("It is not known which of the faults");
  }

  @Tag("slow")
  @Test
  void aProtocolThatARunNamesIsNotExecuted() throws URISyntaxException {
    Path run = temp.resolve("run");
    String protocol = SweepVerbTest.source(Throwing.class);
    Invocation ran =
        Invocation.of("run", "wan-three", "--protocol", protocol, "--duration=20ms", "--out", run);
    assertThat(ran.exitCode()).as(ran.err()).isEqualTo(ExitCode.VIOLATION);
    assertThat(Throwing.STARTS.getAndSet(0)).isPositive();

    assertThat(Invocation.of("explain", run).out()).contains("IllegalStateException");
    assertThat(Invocation.of("view", run, "--out", temp.resolve("run.html")).exitCode()).isZero();
    assertThat(Throwing.STARTS).hasValue(0);
  }

  /** Counts its starts, and fails at the first request. */
  public static final class Throwing implements OrderingProtocol {
    static final AtomicInteger STARTS = new AtomicInteger();

    @Override
    public void start(ProtocolNode node, List<byte[]> saved) {
      STARTS.incrementAndGet();
    }

    @Override
    public void receive(int from, byte[] frame) {
      throw new IllegalStateException("no request is welcome");
    }
  }

  @Test
  void aHistoryThatWasNotCheckedIsNoFailure() throws IOException {
    Files.writeString(
        temp.resolve("live.json"),
        """
        {"outcome": "unknown", "services": [{"history": "not checked"}]}
        """);
    Files.writeString(
        temp.resolve("history.edn"),
        """
        {:process 0, :type :invoke, :f :get, :key "x", :value nil, :time 1}
        {:process 0, :type :ok, :f :get, :key "x", :value "left from before", :time 2}
        """);

    JsonObject explained = JsonText.object(Invocation.of("explain", temp, "--json").out());

    assertThat(explained.text("outcome")).isEqualTo("unknown");
  }

  @Test
  void refusesADirectoryThatIsNotARun() {
    Invocation explain = Invocation.of("explain", temp);

    assertThat(explain.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(explain.err()).contains("is not a run directory").hasLineCount(1);
  }
}
