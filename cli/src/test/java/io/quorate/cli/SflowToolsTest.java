package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.CaptureReader;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.FlowId;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import io.quorate.ovs.sampling.ExportSocket;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** nfdump and pmacct find the same flows and totals in a run's datagrams as our collector. */
@Tag("long")
@Tag("real")
final class SflowToolsTest {
  @TempDir private Path directory;
  private final List<byte[]> datagrams = new ArrayList<>();

  /** Addresses, ports, packets and bytes, with commas between. */
  private final List<String> expected = new ArrayList<>();

  private final int port = ReservedPorts.take();

  @BeforeEach
  void run() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("fabric.yaml"),
            Files.readString(Invocation.ROOT.resolve("fabrics/wan-three.yaml"))
                + """
                flows: ["add-flow S3 priority=60000,in_port=h9,udp,actions=drop"]
                sampling:
                  flows:
                    - {name: service, match: "udp,tp_dst=7000", on: S3, one-in: 4}
                    - {name: lost, match: dropped, one-in: 1}
                """);
    Invocation run =
        Invocation.of(
            "run",
            file,
            "--workload",
            "kv:clients=2,requests=10",
            "--out",
            directory.resolve("run"));
    assertThat(run.exitCode()).as(run.err()).isZero();
    Collector collector = new Collector(Collector.Grouping.FLOW);
    CaptureReader.read(
        directory.resolve("run/samples.pcapng"),
        collector.andThen((_, _, each) -> datagrams.add(each)));
    assertThat(collector.totals()).anyMatch(row -> row.key().dropped().equals("acl"));
    for (Collector.Row row : collector.totals()) {
      if (row.key().sampler().equals("service")) {
        FlowId flow = row.key().flow();
        long packets = (long) row.traffic().packets().value();
        // Both tools count the frame check sequence.
        expected.add(
            "%s,%s,%s,%s,%s,%s"
                .formatted(
                    Ipv4Address.format((int) flow.source().low()),
                    Ipv4Address.format((int) flow.destination().low()),
                    flow.sourcePort(),
                    flow.destinationPort(),
                    packets,
                    (long) row.traffic().bytes().value() + 4 * packets));
      }
    }
    assertThat(expected).hasSizeGreaterThan(3);
  }

  @Test
  void nfdumpAgrees() throws IOException, InterruptedException {
    Path flows = Files.createDirectory(directory.resolve("flows"));
    Process daemon = start("sfcapd", "-b", "127.0.0.1", "-p", "" + port, "-w", flows.toString());
    try {
      send();
    } finally {
      stop(daemon);
    }
    Invocation dump =
        Invocation.of(
            directory,
            List.of(
                "nfdump",
                "-R",
                flows.toString(),
                "-q",
                "-N",
                "-a",
                "-o",
                "fmt:%sa,%da,%sp,%dp,%pkt,%byt"));
    assertThat(dump.out().replace(" ", "").lines()).containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void pmacctAgrees() throws IOException, InterruptedException {
    Path pipe = directory.resolve("pipe");
    Path configuration =
        Files.writeString(
            directory.resolve("sfacctd.conf"),
            """
            sfacctd_ip: 127.0.0.1
            sfacctd_port: %s
            plugins: memory
            imt_path: %s
            aggregate: src_host, dst_host, src_port, dst_port, sampling_rate
            """
                .formatted(port, pipe));
    Process daemon = start("sfacctd", "-f", configuration.toString());
    try {
      Patience.until("the plugin does not start", () -> Files.exists(pipe));
      send();
      long deadlineNs = System.nanoTime() + Patience.LIMIT.toNanos();
      List<String> found = List.of();
      while (!found.containsAll(expected) && System.nanoTime() < deadlineNs) {
        found =
            Invocation.of(directory, List.of("pmacct", "-s", "-O", "csv", "-p", pipe.toString()))
                .out()
                .lines()
                .skip(1)
                .map(SflowToolsTest::scaled)
                .toList();
      }
      assertThat(found).containsExactlyInAnyOrderElementsOf(expected);
    } finally {
      kill(daemon); // It ignores SIGTERM while it waits for a datagram.
    }
  }

  /** Multiplies by the sampling rate. pmacct's own scaling uses the steps of the pool instead. */
  private static String scaled(String line) {
    List<String> cells = List.of(line.split(",", -1));
    long oneIn = Long.parseLong(cells.get(4));
    return "%s,%s,%s"
        .formatted(
            String.join(",", cells.subList(0, 4)),
            oneIn * Long.parseLong(cells.get(5)),
            oneIn * Long.parseLong(cells.get(6)));
  }

  private Process start(String program, String... arguments) throws IOException {
    String path = Programs.require(program, "nfdump-sflow or pmacct");
    return new ProcessBuilder(Stream.concat(Stream.of(path), Stream.of(arguments)).toList())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("log").toFile())
        .start();
  }

  /** Repeats the signal, which a daemon misses if it comes just before a blocking read. */
  private static void stop(Process daemon) throws InterruptedException {
    for (int tries = 0; tries < Patience.LIMIT.toSeconds() && daemon.isAlive(); tries++) {
      daemon.destroy();
      daemon.waitFor(1, TimeUnit.SECONDS);
    }
    kill(daemon);
  }

  private static void kill(Process daemon) {
    List<ProcessHandle> children = daemon.descendants().toList();
    daemon.destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  private void send() {
    Endpoint to = new Endpoint("127.0.0.1", port);
    try (ExportSocket socket =
        new ExportSocket(
            to,
            error -> {
              throw new AssertionError(error);
            })) {
      awaitEmptyQueue();
      for (byte[] each : datagrams) {
        socket.accept(0, to, each);
        awaitEmptyQueue();
      }
    }
  }

  private void awaitEmptyQueue() {
    String idle = ":%04X 00000000:0000 07 00000000:00000000".formatted(port);
    Patience.until("the daemon does not read", () -> text(Path.of("/proc/net/udp")).contains(idle));
  }

  static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
