package io.quorate.ovs.run;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.ReplyClaims;
import io.quorate.fabric.verdict.DeclaredModels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Merges the histories of client hosts by their shared monotonic clock. Invocations are stamped
 * before sending and answers after receiving, so real-time order is preserved.
 */
public final class MergedHistory {

  public record FaultMark(String what, String fault, long timeNs) {}

  private MergedHistory() {}

  /** Reads the histories that client hosts have written. */
  static List<History> read(List<Path> files) {
    return files.stream()
        .filter(MergedHistory::hasEvents)
        .map(HistoryReader::read)
        .map(DeclaredModels::upgraded)
        .toList();
  }

  /** {@code faults} must be in order of time. */
  static History of(List<History> histories, List<FaultMark> faults, long originNs) {
    List<Event> events = new ArrayList<>();
    histories.forEach(each -> events.addAll(each.eventsWithClaims()));
    return ofEvents(events, faults, originNs);
  }

  /** The same for events in any order. */
  public static History ofEvents(List<Event> unsorted, List<FaultMark> faults, long originNs) {
    List<Event> events = unsorted.stream().sorted(Comparator.comparingLong(Event::timeNs)).toList();
    HistoryRecorder merged = new HistoryRecorder();
    int mark = 0;
    for (Event event : events) {
      while (mark < faults.size() && faults.get(mark).timeNs() <= event.timeNs()) {
        record(merged, faults.get(mark++), originNs);
      }
      record(merged, event, Math.max(0, event.timeNs() - originNs));
    }
    while (mark < faults.size()) {
      record(merged, faults.get(mark++), originNs);
    }
    return merged.history();
  }

  /** The file of a client that asked nothing is empty. */
  private static boolean hasEvents(Path file) {
    return UncheckedIo.get(() -> Files.size(file) > 0);
  }

  private static void record(HistoryRecorder merged, FaultMark fault, long originNs) {
    merged.fault(fault.what(), fault.fault(), fault.timeNs() - originNs);
  }

  private static void record(HistoryRecorder merged, Event event, long timeNs) {
    switch (event.type()) {
      case INVOKE -> {
        int number = merged.invoke(event.process(), event.f(), event.key(), event.value(), timeNs);
        assert number >= 0 : "operations are numbered";
      }
      case OK -> merged.ok(event.process(), event.value(), timeNs);
      case FAIL -> ReplyClaims.fail(merged, event.process(), event.value(), event.error(), timeNs);
      case INFO -> merged.info(event.process(), event.error(), timeNs);
    }
  }
}
