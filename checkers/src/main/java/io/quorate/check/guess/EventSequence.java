package io.quorate.check.guess;

import io.quorate.check.collect.IntList;
import io.quorate.check.guess.ReorderBuffer.SourceEvent;
import io.quorate.check.history.Event;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryBuilder;
import io.quorate.check.history.MalformedHistory;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/** Puts events in the order of their indexes or lines, and remembers the line of each. */
final class EventSequence {
  private final String file;
  private HistoryBuilder builder = new HistoryBuilder();

  /** The source line of each appended event. */
  private IntList lines = new IntList();

  /** Null until an event arrives out of order; from then on it holds all events. */
  private @Nullable ReorderBuffer waiting;

  private long highestIndex = Event.NO_INDEX;

  /** The first line with an event that has no index, or 0. */
  private long unnumberedLine;

  EventSequence(String file) {
    this.file = file;
  }

  /** Whether all events so far came in order. Only then are the pending operations known. */
  boolean isInOrder() {
    return waiting == null;
  }

  boolean isPending(int process) {
    return builder.isPending(process);
  }

  String pendingF(int process) {
    return builder.pendingF(process);
  }

  /** Buffers a misplaced event if it has an index, or if the history may lack invocations. */
  void take(SourceEvent arrival) {
    long index = arrival.event().index();
    if (waiting == null && (index == Event.NO_INDEX || index >= highestIndex)) {
      String problem = append(arrival);
      if (problem == null) {
        return;
      }
      if (index == Event.NO_INDEX && builder.operations() > 0) {
        throw new MalformedHistory(file, arrival.line(), problem);
      }
    }
    if (waiting == null) {
      waiting = taken();
    }
    waiting.add(arrival);
  }

  /** Appends the event and returns null, or returns the reason for rejecting it. */
  private @Nullable String append(SourceEvent arrival) {
    Event event = arrival.event();
    String annotator = arrival.annotator();
    if (annotator != null) {
      builder.annotate(
          annotator, event.type(), event.f(), event.value(), event.timeNs(), event.index());
    } else {
      int invokedAt = event.type() == EventType.INVOKE ? -1 : builder.pendingSince(event.process());
      String problem = builder.append(event);
      if (problem != null) {
        return problem + (invokedAt < 0 ? "" : " (invoked on line " + lines.get(invokedAt) + ")");
      }
    }
    lines.add((int) arrival.line());
    if (event.index() == Event.NO_INDEX && unnumberedLine == 0) {
      unnumberedLine = arrival.line();
    }
    highestIndex = Math.max(highestIndex, event.index());
    return null;
  }

  private ReorderBuffer taken() {
    ReorderBuffer arrivals = new ReorderBuffer(file, unnumberedLine);
    int[] place = new int[1];
    builder
        .build()
        .forEachEvent(
            true,
            event -> arrivals.add(new SourceEvent(null, event, lines.get(place[0]++))),
            note -> arrivals.add(SourceEvent.of(note, lines.get(place[0]++))));
    return arrivals;
  }

  private void appendInOrder(ReorderBuffer arrivals, boolean namesProcesses) {
    List<SourceEvent> order = arrivals.inOrder();
    builder = new HistoryBuilder();
    builder.setCompletionsAlone(arrivals.areCompletions());
    if (arrivals.areCompletions()) {
      order = CompletionsOnly.invoked(order, namesProcesses, file);
    }
    lines = new IntList();
    for (SourceEvent each : order) {
      String problem = append(each);
      if (problem != null) {
        throw new MalformedHistory(file, each.line(), problem);
      }
    }
  }

  void replaceTimes(LongUnaryOperator correction) {
    builder.replaceTimes(correction);
    if (waiting != null) {
      waiting.replaceTimes(correction);
    }
  }

  /** Returns all events in the order of their indexes or lines. */
  List<SourceEvent> inOrder() {
    if (waiting != null) {
      appendInOrder(waiting, true);
    }
    return taken().inOrder();
  }

  History history(boolean namesProcesses, boolean timeTies) {
    if (waiting != null) {
      appendInOrder(waiting, namesProcesses);
    }
    if (builder.operations() == 0) {
      throw new MalformedHistory(file, 0, "has no client operations");
    }
    builder.setTimeTies(timeTies);
    return builder.build().withLines(lines);
  }
}
