package io.quorate.ovs.run;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.MalformedHistory;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.Consumer;

/** The timeline of a live run whose directory has recordings but no timeline. */
public final class RebuiltTimeline {

  private RebuiltTimeline() {}

  /**
   * Writes the timeline to a temporary file, and removes it after the reader has returned.
   *
   * @throws BadFile if the run's files do not say when it began
   */
  public static void read(Path run, Consumer<Path> reader) {
    Fabric fabric = LiveRunDirectory.fabric(run);
    if (!fabric.hasPaxos()) {
      throw missing(run, "a plain network has no recordings to make one from");
    }
    if (!fabric.classes().isEmpty()) {
      throw missing(run, "making one would run the code in the directory");
    }
    List<History> histories;
    try {
      histories =
          fabric.perService().stream()
              .map(each -> each.group().id())
              .map(id -> id == fabric.group().id() ? "history.jsonl" : "history-" + id + ".jsonl")
              .map(name -> HistoryReader.read(run.resolve(name)))
              .toList();
    } catch (MalformedHistory e) {
      throw missing(run, "its history is unusable: " + e.getMessage());
    }
    long originNs = originNs(run, fabric, histories.getFirst());
    Workload workload = Workload.parse(LiveRunDirectory.field(run, "workload", "kv"));
    try {
      Path folder = Files.createTempDirectory("quorate-timeline");
      try {
        Path file = folder.resolve(TimelineFile.NAME);
        try (LiveTimeline timeline =
            new LiveTimeline(file, fabric, workload, histories, originNs)) {
          var _ =
              ReplayedRun.of(
                  run.resolve(LiveRunDirectory.FABRIC),
                  RunFile.INPUTS.in(run),
                  SlotLog.NONE,
                  timeline);
        }
        reader.accept(file);
      } finally {
        FileTrees.delete(folder);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The clients' own files have the history's events on the recordings' clock. */
  private static long originNs(Path run, Fabric fabric, History history) {
    List<Path> files =
        fabric.hosts().stream()
            .map(host -> run.resolve("clients").resolve(host.name() + "-0.jsonl"))
            .filter(Files::exists)
            .toList();
    LongSummaryStatistics recorded = times(MergedHistory.read(files));
    LongSummaryStatistics merged = times(List.of(history));
    long originNs = recorded.getMax() - merged.getMax();
    if (recorded.getCount() == 0 || recorded.getMin() - merged.getMin() != originNs) {
      throw missing(run, "its history cannot be aligned with its recordings");
    }
    return originNs;
  }

  private static LongSummaryStatistics times(List<History> histories) {
    return histories.stream()
        .flatMap(each -> each.events().stream())
        .mapToLong(Event::timeNs)
        .summaryStatistics();
  }

  private static BadFile missing(Path run, String reason) {
    return BadFile.whole(
        run.toString(), "has no timeline, and " + reason, "repeat the run with this version");
  }
}
