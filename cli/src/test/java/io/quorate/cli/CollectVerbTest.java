package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.sampling.SamplerResults;
import io.quorate.fabric.trace.SampleCapture;
import io.quorate.fixture.Patience;
import io.quorate.ovs.sampling.CollectorSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A sampled run, and {@code collect}. */
final class CollectVerbTest {
  @TempDir private Path directory;

  /** Runs the shipped fabric with a collector of the test's own. */
  private Invocation run(Endpoint collector) throws IOException {
    String text = Files.readString(Invocation.ROOT.resolve("fabrics/wan-three-sampled.yaml"));
    Path file =
        Files.writeString(
            directory.resolve("fabric.yaml"), text.replace("127.0.0.1:6343", collector.toString()));
    Invocation run =
        Invocation.of("run", file, "--duration", "200ms", "--out", directory.resolve("run"));
    assertThat(run.exitCode()).as(run.err()).isZero();
    return run;
  }

  @Tag("real")
  @Test
  void aRunSendsAndRecordsSamplesAndCountersAndKeepsItsDigest() throws IOException {
    try (CollectorSocket socket = CollectorSocket.bind(new Endpoint("127.0.0.1", 0))) {
      Invocation run = run(socket.local());
      Collector collector = new Collector(Collector.Grouping.SAMPLER);
      int datagrams = socket.poll(collector.decoder(), Patience.LIMIT_MS);
      long samples = SamplerResults.of(collector, "service", 64, 0).samples();
      assertThat(samples).isPositive();
      assertThat(run.field("sampler"))
          .startsWith("service: " + samples + " samples of 1 in 64; " + 64 * samples);
      assertThat(
              Invocation.of("run", "fabrics/wan-three.yaml", "--duration", "200ms", "--no-out")
                  .field("digest"))
          .startsWith(run.field("digest").substring(0, 16));

      JsonObject read =
          JsonText.object(
              Invocation.of("collect", "--read", directory.resolve("run/samples.pcapng"), "--json")
                  .out());
      assertThat(read.number("datagrams")).isEqualTo(datagrams);
      assertThat(read.number("unknown-records") + read.number("lost-datagrams")).isZero();
      JsonObject toS1 = read.object("counters").object("198.18.0.1 source 0:1");
      JsonObject toWan = read.object("counters").object("198.18.0.2 source 0:1");
      assertThat(toS1.text("portName")).isEqualTo("S1");
      assertThat(toS1.number("ifOutOctets")).isPositive().isEqualTo(toWan.number("ifInOctets"));
      assertThat(read.object("counters").object("198.18.0.2 source 2:1000").text("hostname"))
          .isEqualTo("S1");

      assertThat(Invocation.of("replay", directory.resolve("run")).exitCode()).isZero();
      assertThat(socket.poll(collector.decoder(), 1)).as("sent by the replay").isZero();
    }
  }

  @Tag("long")
  @Tag("real")
  @Test
  void itPrintsTablesUntilInterruptedAndThenTheTotal() throws IOException {
    Path log = directory.resolve("log");
    Process process =
        new ProcessBuilder(
                Invocation.javaCommand(
                    Invocation.BRIEF, "collect", "--listen", "127.0.0.1:0", "--interval", "50ms"))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      Patience.until("it does not listen", () -> SflowToolsTest.text(log).contains("last "));
      run(
          new Endpoint(
              "127.0.0.1",
              Integer.parseInt(
                  Files.readString(log)
                      .replaceFirst("(?s).*listening on 127.0.0.1:(\\d+).*", "$1"))));
      Patience.until("no flow is printed", () -> SflowToolsTest.text(log).contains(":7000"));
    } finally {
      process.destroy();
      process.onExit().join();
    }
    assertThat(log)
        .content()
        .containsPattern("(?s)total of .*packets/s \\(95 %\\).* service .* frame +udp ");
  }

  private Path plainRun(String sampling) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("plain.yaml"),
            """
            fabric: plain
            switches: [S1]
            hosts:
              - {host: h1, on: S1, ip: 192.0.2.11/24}
              - {host: h2, on: S1, ip: 192.0.2.12/24}
              - {host: dns, on: S1, ip: 192.0.2.53/24, listen: udp/53}
            expect: [{from: all, to: all}]
            """
                + sampling);
    Path run = directory.resolve("run");
    Invocation invocation = Invocation.of("run", file, "--duration", "2s", "--pcap", "--out", run);
    assertThat(invocation.exitCode()).as(invocation.out() + invocation.err()).isZero();
    return run;
  }

  @Test
  void ratesAreOverTheWholeRunAndTheWrongCaptureIsTold() throws IOException {
    Path run =
        plainRun(
            "sampling: {counters: never, flows: [{name: dns, match: 'udp,tp_dst=53', one-in: 1}]}");

    Invocation read =
        Invocation.of("collect", "--read", run.resolve("samples.pcapng"), "--by-sampler");
    assertThat(read.out()).startsWith("total of 2.0 s").containsPattern("dns +16 +(7\\.9|8\\.0) ");
    assertThat(read.err()).isEmpty();
    assertThat(Invocation.of("collect", "--read", run.resolve("trace.pcapng")).err())
        .contains("has no sFlow", "samples.pcapng");
  }

  @Tag("slow")
  @Test
  void theManualsSampleActionLeavesPingsAnswered() throws IOException {
    String example =
        Files.readString(Invocation.ROOT.resolve("docs/files/sampling.md"))
            .replaceFirst("(?s).*?## The sample action.*?```yaml\n(.*?)```.*", "$1");
    Path run =
        plainRun(example.replace("collector: 127.0.0.1:6343", "").replace("=655,", "=65535,"));

    assertThat(Invocation.of("collect", "--read", run.resolve("samples.pcapng")).out())
        .containsPattern("point 1:7 .* icmp .* type 8 code 0");
  }

  @Test
  void aLowerBoundIsMarkedAndExplained() throws IOException {
    Path file = directory.resolve("capture");
    try (SampleCapture capture = new SampleCapture(file)) {
      // Five packets and 700 bytes of selector 1, whose rate never comes.
      String message =
          "000a0034000000000000000000000001 0002001401000003 00020004 00010004 012e0004"
              + " 01000010 00000005 000002bc 00000001";
      capture.accept(
          0, new Endpoint("192.0.2.1", 4739), HexFormat.of().parseHex(message.replace(" ", "")));
    }

    Invocation read = Invocation.of("collect", "--read", file);
    assertThat(read.out()).contains("records-without-rate 1", "5.0 (5.0..?)", "700 (700..?)");
    assertThat(read.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(read.err()).hasLineCount(1).contains("records-without-rate 1: ", "options interval");
    assertThat(Invocation.of("collect", "--read", file, "--json").out())
        .contains("\"unknown\":[\"rate\"]", "\"high\":" + Double.MAX_VALUE);
  }

  @Test
  void theManualExplainsEveryCount() throws IOException {
    String manual = Files.readString(Invocation.ROOT.resolve("docs/reference/results.md"));
    assertThat(Statistic.values()).allMatch(each -> manual.contains("`" + each.word() + "`"));
  }

  @Tag("real")
  @Test
  void badInputIsRefusedInOneLine() {
    try (CollectorSocket taken = CollectorSocket.bind(new Endpoint("127.0.0.1", 0))) {
      for (Invocation each :
          List.of(
              Invocation.of("collect", "--listen", taken.local()),
              Invocation.of("collect", "--listen", "1.2.3"),
              Invocation.of("collect", "--read", directory),
              Invocation.of("collect", "--read", Invocation.ROOT.resolve("pom.xml")))) {
        assertThat(each.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
        assertThat(each.err()).hasLineCount(1);
      }
    }
  }
}
