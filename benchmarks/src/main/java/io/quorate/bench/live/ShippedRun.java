package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.Command;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.HistoryReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.HdrHistogram.Histogram;

/**
 * What the clients of {@code quorate live run} see, with no option but the workload: a shipped
 * fabric, emulated links, recordings, and JVMs that have just started. A run that does not pass its
 * checks ends the benchmark.
 *
 * @param processorUs the machine's processor time for the whole command, with its start and its
 *     checks, divided by the answers
 */
record ShippedRun(double perSecond, double p50Us, double meanUs, double p99Us, double processorUs) {

  static ShippedRun of(Path checkout, String fabric, String workload) {
    return UncheckedIo.get(() -> run(checkout, fabric, workload));
  }

  private static ShippedRun run(Path checkout, String fabric, String workload) throws IOException {
    Path folder = Files.createTempDirectory("ql");
    try {
      Path out = folder.resolve("run");
      String quorate = checkout.resolve("quorate").toString();
      String file = checkout.resolve("fabrics/" + fabric + ".yaml").toString();
      long beforeNs = ProcessorUse.machineNs();
      Command.run("%s live run %s --workload %s --out %s".formatted(quorate, file, workload, out));
      long processorNs = ProcessorUse.machineNs() - beforeNs;
      return of(HistoryReader.read(out.resolve("history.jsonl")).events(), processorNs);
    } finally {
      FileTrees.delete(folder);
    }
  }

  private static ShippedRun of(List<Event> events, long processorNs) {
    Histogram latencies = new Histogram(3);
    Map<Object, Long> invokedNs = new HashMap<>();
    for (Event event : events) {
      if (event.type() == EventType.INVOKE) {
        invokedNs.put(event.process(), event.timeNs());
      } else if (event.type() != EventType.INFO) {
        long fromNs = Objects.requireNonNull(invokedNs.get(event.process()));
        latencies.recordValue(event.timeNs() - fromNs);
      }
    }
    return new ShippedRun(
        1e9 * latencies.getTotalCount() / (events.getLast().timeNs() - events.getFirst().timeNs()),
        latencies.getValueAtPercentile(50) / 1e3,
        latencies.getMean() / 1e3,
        latencies.getValueAtPercentile(99) / 1e3,
        processorNs / 1e3 / latencies.getTotalCount());
  }
}
