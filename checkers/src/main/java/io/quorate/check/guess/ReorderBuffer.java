package io.quorate.check.guess;

import io.quorate.check.history.Annotation;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.MalformedHistory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Buffers events that arrive out of index order or without invocations. */
final class ReorderBuffer {

  /** An event and its source line; {@code annotator} names a non-client process, or is null. */
  record SourceEvent(@Nullable String annotator, Event event, long line) {
    static SourceEvent of(Annotation note, long line) {
      return new SourceEvent(note.process(), note.asEvent(), line);
    }

    boolean isOfClient() {
      return annotator == null;
    }

    SourceEvent as(Event other) {
      return new SourceEvent(annotator, other, line);
    }
  }

  private final String file;
  private final List<SourceEvent> all = new ArrayList<>();
  private long unnumberedLine;

  ReorderBuffer(String file, long unnumberedLine) {
    this.file = file;
    this.unnumberedLine = unnumberedLine;
  }

  void add(SourceEvent arrival) {
    if (arrival.event().index() == Event.NO_INDEX && unnumberedLine == 0) {
      unnumberedLine = arrival.line();
    }
    all.add(arrival);
  }

  void replaceTimes(LongUnaryOperator correction) {
    all.replaceAll(each ->
        each.as(Copies.withTime(each.event(), correction.applyAsLong(each.event().timeNs()))));
  }

  boolean areCompletions() {
    return all.stream()
        .noneMatch(each -> each.isOfClient() && each.event().type() == EventType.INVOKE);
  }

  /** Returns the events by index; throws {@link MalformedHistory} if that order is undefined. */
  List<SourceEvent> inOrder() {
    if (!ascend()) {
      sort();
    }
    return all;
  }

  private boolean ascend() {
    long highest = Event.NO_INDEX;
    for (SourceEvent each : all) {
      long index = each.event().index();
      if (index != Event.NO_INDEX && index < highest) {
        return false;
      }
      highest = Math.max(highest, index);
    }
    return true;
  }

  private void sort() {
    if (unnumberedLine > 0) {
      throw new MalformedHistory(
          file,
          unnumberedLine,
          "an event without an index, while the other events are not in index order; number all"
              + " events, or none");
    }
    all.sort(Comparator.comparingLong(each -> each.event().index()));
    for (int place = 1; place < all.size(); place++) {
      SourceEvent one = all.get(place - 1);
      SourceEvent other = all.get(place);
      if (one.event().index() == other.event().index()) {
        throw new MalformedHistory(
            file,
            other.line(),
            String.format(
                "index %s is also on line %s, and the lines are not in index order; number the"
                    + " events as they happened, or leave :index out",
                one.event().index(), one.line()));
      }
    }
  }
}
