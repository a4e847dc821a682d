package io.quorate.bench;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.TextFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.export.CollectorChannel;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.Scenario;
import io.quorate.ovs.sampling.CollectorSocket;
import io.quorate.ovs.sampling.ExportSocket;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * Samples a second of processor time, for {@code quorate collect} and for the {@code sfcapd} on the
 * search path. Both receive the same datagrams over loopback, but their work differs: ours sums the
 * samples of each flow in memory, and sfcapd writes each sample to a file.
 */
public final class CollectorRate {
  private static final int BURSTS = 40;

  /** Needs net.core.rmem_max of 2 MiB. */
  private static final int BURST_DATAGRAMS = 1_000;

  // Places in the header of an sFlow datagram.
  private static final int AGENT_AT = 8;
  private static final int SEQUENCE_AT = 16;

  private final List<byte[]> capture = new ArrayList<>();
  private final long samplesPerRound;

  private CollectorRate() {
    String text =
        FabricFile.write(Shipped.fabric("wan-three"))
            + "sampling: {counters: never, flows: [{name: service, match: udp, one-in: 2}]}";
    Scenario scenario =
        new Scenario(
            FabricFile.parse(new TextFile("sampled", text)),
            Workload.parse("kv"),
            FaultSchedule.NONE,
            1,
            200_000_000);
    Run.execute(
        scenario,
        Outputs.NONE.exportingTo((_, _, each) -> capture.add(each)),
        Progress.NONE,
        Budget.unlimitedTime());
    Map<Integer, Integer> sequences = new HashMap<>();
    Collector counter = new Collector(Collector.Grouping.FLOW);
    for (int i = 0; i < BURSTS * BURST_DATAGRAMS; i++) {
      counter.accept(0, CollectorChannel.IPFIX_EXPORTER, datagram(i, sequences));
    }
    samplesPerRound = counter.decoder().statistics().get(Statistic.FLOW_SAMPLES);
    System.err.println(
        samplesPerRound + " samples of " + counter.totals().size() + " flows a round");
  }

  /** The run's datagrams again and again, numbered anew so that none is a duplicate. */
  private byte[] datagram(int index, Map<Integer, Integer> sequences) {
    ByteBuffer datagram = ByteBuffer.wrap(capture.get(index % capture.size()));
    int sequence = sequences.merge(datagram.getInt(AGENT_AT), 1, Integer::sum);
    return datagram.putInt(SEQUENCE_AT, sequence).array();
  }

  /** A collector process. The batch policy keeps it from waking for each datagram of a burst. */
  private record Daemon(
      Process process, Endpoint at, ExportSocket socket, Map<Integer, Integer> sequences)
      implements AutoCloseable {
    static Daemon start(IntFunction<List<String>> onPort) throws IOException {
      Endpoint at;
      try (CollectorSocket free = CollectorSocket.bind(new Endpoint("127.0.0.1", 0))) {
        at = free.local();
      }
      List<String> command = new ArrayList<>(List.of("chrt", "--batch", "0"));
      command.addAll(onPort.apply(at.port()));
      return new Daemon(
          new ProcessBuilder(command).inheritIO().redirectOutput(Redirect.DISCARD).start(),
          at,
          new ExportSocket(
              at,
              error -> {
                throw new IllegalStateException(error);
              }),
          new HashMap<>());
    }

    /** Waits until its socket's queue is empty and has never overflowed. */
    void awaitIdle() {
      String idle =
          String.format(Locale.ROOT, ":%04X 00000000:0000 07 00000000:00000000", at.port());
      Wait.until(
          "the collector does not run, or lost datagrams: raise net.core.rmem_max",
          () ->
              UncheckedIo.get(() -> Files.readAllLines(Path.of("/proc/net/udp"))).stream()
                  .anyMatch(line -> line.contains(idle) && line.strip().endsWith(" 0")));
    }

    @Override
    public void close() {
      socket.close();
      process.destroyForcibly().onExit().join();
    }
  }

  /** The argument is the number of rounds. */
  public static void main(String[] args) throws IOException {
    CollectorRate benchmark = new CollectorRate();
    Path folder = Files.createTempDirectory("quorate-sfcapd");
    String quorate = System.getProperty("quorate.root") + "/quorate";
    Samples rates = new Samples();
    try (Daemon ours =
            Daemon.start(port -> List.of(quorate, "collect", "--listen", "127.0.0.1:" + port));
        Daemon peer =
            Daemon.start(port ->
                List.of(
                    "sfcapd",
                    "-B",
                    "4194304",
                    "-b",
                    "127.0.0.1",
                    "-w",
                    folder.toString(),
                    "-p",
                    Integer.toString(port)))) {
      rates.add("collect, cold", benchmark.round(ours));
      Stream.of(ours, ours, ours, ours, ours, peer).forEach(benchmark::round); // Warm-up.
      Samples.repeat(
          args[0],
          () -> {
            rates.add("collect", benchmark.round(ours));
            rates.add("sfcapd", benchmark.round(peer));
          });
    } finally {
      FileTrees.delete(folder);
    }
    rates.print(0, "collector", "samples a second of processor time");
    System.out.println(
        "collect / sfcapd: " + rates.series("collect", 0).ratioTo(rates.series("sfcapd", 0)));
    System.out.println(Command.run("sfcapd -V"));
  }

  private double round(Daemon daemon) {
    daemon.awaitIdle();
    Duration before = daemon.process.info().totalCpuDuration().orElseThrow();
    for (int i = 0; i < BURSTS * BURST_DATAGRAMS; i++) {
      daemon.socket.accept(0, daemon.at, datagram(i, daemon.sequences));
      if ((i + 1) % BURST_DATAGRAMS == 0) {
        Wait.sleep(10);
        daemon.awaitIdle();
      }
    }
    return samplesPerRound
        * 1e9
        / daemon.process.info().totalCpuDuration().orElseThrow().minus(before).toNanos();
  }
}
