package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.collector.Estimate;
import io.quorate.fabric.export.CaptureReader;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.export.Statistics;
import io.quorate.fabric.trace.SampleCapture;
import io.quorate.ovs.sampling.CollectorSocket;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate collect}: a collector of sFlow, NetFlow and IPFIX. */
@Command(
    name = "collect",
    description = {
      "Prints each flow's packets and bytes per second with a 95 %% confidence interval, after"
          + " every interval and at the end for the whole period (docs/files/sampling.md)."
    },
    footer = {
      "  ./quorate collect --listen 127.0.0.1:6343",
      "  ./quorate collect --listen '[::]:4739' --duration 60s --json",
      "  ./quorate collect --read runs/wan-three-sampled-1/samples.pcapng --by-sampler"
    })
final class CollectVerb implements Callable<Integer> {
  private static final long POLL_MS_MAX = 100;
  private static final long INTERVAL_NS_DEFAULT = 2_000_000_000;
  private static final long INTERVAL_NS_MIN = 10_000_000;
  private static final int TOP_DEFAULT = 20;

  private final Console console;
  private final Set<Statistic> warned = EnumSet.noneOf(Statistic.class);

  @Option(
      names = "--listen",
      paramLabel = "ADDRESS:PORT",
      description = "Address to listen on, for all formats. Default: 127.0.0.1:6343.")
  private @Nullable String listen;

  @Option(
      names = "--read",
      paramLabel = "FILE",
      description = "Read a pcap or pcapng capture instead; it may be gzipped.")
  private @Nullable Path capture;

  @Option(
      names = "--interval",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Time between tables. Default: 2s.")
  private @Nullable Long intervalNs;

  @Mixin private RunningTime time = new RunningTime();

  @Option(names = "--by-sampler", description = "Sum the flows of each sampler.")
  private boolean bySampler;

  @Option(
      names = "--top",
      paramLabel = "N",
      description = "Rows to print. Default: 20; with --json, all.")
  private @Nullable Integer top;

  @Option(names = "--json", description = "Print each table as one line of JSON.")
  private boolean json;

  CollectVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (top != null && top < 1) {
      throw BadFile.whole("--top " + top, "is too small", "give 1 or more");
    }
    if (intervalNs != null && intervalNs < INTERVAL_NS_MIN) {
      throw BadFile.whole("--interval", "is too short", "give 10ms or more");
    }
    Collector collector =
        new Collector(bySampler ? Collector.Grouping.SAMPLER : Collector.Grouping.FLOW);
    if (capture == null) {
      listen(collector);
    } else if (listen != null || intervalNs != null || time.isLimited()) {
      throw BadFile.whole(
          "--read",
          "prints one table for the whole file",
          "leave out --listen, --interval and --duration");
    } else {
      read(capture, collector);
    }
    boolean isEmpty =
        capture != null && collector.decoder().statistics().get(Statistic.DATAGRAMS) == 0;
    return warned.isEmpty() && !isEmpty ? ExitCode.FINE : ExitCode.UNKNOWN;
  }

  private void read(Path file, Collector collector) {
    Statistics statistics = collector.decoder().statistics();
    CaptureReader.read(file, collector, statistics);
    boolean unreadLinks = statistics.get(Statistic.UNKNOWN_LINK_TYPE) > 0;
    boolean otherTraffic = statistics.get(Statistic.OTHER_PACKETS) > 0;
    boolean empty = statistics.get(Statistic.DATAGRAMS) == 0;
    if (empty && unreadLinks && !otherTraffic) {
      throw BadFile.whole(
          file.toString(), "has an unsupported link type", "capture with tcpdump -i any");
    }
    print(collector, true, collector.seconds());
    if (empty && otherTraffic) {
      console.complain(
          "%s: has no sFlow, NetFlow or IPFIX datagrams; a run with sampling writes them to %s"
              .formatted(file, SampleCapture.NAME));
    }
  }

  private void listen(Collector collector) {
    Endpoint at =
        Endpoint.parse(
            (what, advice) -> BadFile.whole("--listen", what, advice),
            Objects.requireNonNullElse(listen, "127.0.0.1"));
    long everyNs = Objects.requireNonNullElse(intervalNs, INTERVAL_NS_DEFAULT);
    long endNs = time.ns();
    try (CollectorSocket socket = CollectorSocket.bind(at)) {
      long originNs = System.nanoTime();
      Runnable printTotal = () -> print(collector, true, seconds(System.nanoTime() - originNs));
      try (ShutdownWork interruption = new ShutdownWork(printTotal)) {
        console.complain("listening on " + socket.local());
        long printedNs = 0;
        long nowNs = 0;
        while (nowNs < endNs && !console.out().hasFailed()) {
          long waitMs =
              Math.min(POLL_MS_MAX, (Math.min(endNs, printedNs + everyNs) - nowNs) / 1_000_000);
          var _ = interruption.notDuring(() -> socket.poll(collector.decoder(), waitMs));
          nowNs = System.nanoTime() - originNs;
          collector.decoder().tick(nowNs);
          long spanNs = nowNs - printedNs;
          if (spanNs >= everyNs) {
            interruption.notDuring(() -> print(collector, false, seconds(spanNs)));
            printedNs = nowNs;
          }
        }
        interruption.pass();
      }
      printTotal.run();
    }
  }

  private static Estimate seconds(long spanNs) {
    return Estimate.exactly(spanNs / 1e9);
  }

  private void print(Collector collector, boolean total, Estimate seconds) {
    CollectReport report =
        new CollectReport(
            total,
            seconds,
            total ? collector.totals() : collector.endInterval(),
            collector.decoder(),
            Objects.requireNonNullElse(top, json ? Integer.MAX_VALUE : TOP_DEFAULT));
    console.out().print(report, json);
    warn(collector.decoder().statistics(), total);
  }

  /** Explains each count that affects the totals: when it first appears, and at the end. */
  private void warn(Statistics statistics, boolean total) {
    for (Statistic each : Statistic.values()) {
      long count = statistics.get(each);
      if (count > 0 && !each.warning().isEmpty() && (warned.add(each) || total)) {
        console.complain(each.word() + " " + count + ": " + each.warning());
      }
    }
  }
}
