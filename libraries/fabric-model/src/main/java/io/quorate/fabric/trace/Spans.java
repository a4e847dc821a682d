package io.quorate.fabric.trace;

import io.quorate.fabric.trace.TraceEvent.Kind;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Pairs the events that begin and end a fault or a request. It keeps only the open spans. */
final class Spans {

  /**
   * @param end null if no event ends it
   * @param row from 0; spans of one node and kind that overlap have different rows
   */
  record Span(TraceEvent begin, @Nullable TraceEvent end, long endNs, int row) {}

  private static final Pattern LASTING =
      Pattern.compile(
          "crash|pause|disk.full|slow-disk|link-down|partition|isolate|loss|duplication|reordering"
              + "|delay|corruption|clock-rate|controller-|data-plane-down");

  private static final Pattern END = Pattern.compile("^(over|ends): ");

  private record Open(TraceEvent begin, int row) {}

  private record Place(String node, Kind kind) {}

  private record Key(Place place, String name) {}

  private final Consumer<Span> finished;
  private final Map<Key, Deque<Open>> open = new LinkedHashMap<>();
  private final Map<Place, BitSet> rows = new LinkedHashMap<>();

  Spans(Consumer<Span> finished) {
    this.finished = finished;
  }

  /** A fault's text without the word that says that it begins. */
  static String title(TraceEvent begin) {
    return begin.text().replaceFirst("^begins: ", "");
  }

  /** Returns true if the event begins or ends a span. */
  boolean add(TraceEvent event) {
    return switch (event.kind()) {
      case REQUEST -> {
        // A client that begins a request of the same name has given up the one before.
        var _ = end(request(event), null, event.timeNs());
        yield begin(request(event), event);
      }
      case REPLY -> end(request(event), event);
      case FAULT -> fault(event);
      default -> false;
    };
  }

  /** The reply to a retry may come at another node. */
  private static Key request(TraceEvent event) {
    return new Key(new Place("", Kind.REQUEST), event.requestName());
  }

  private boolean fault(TraceEvent event) {
    Place place = new Place(event.node(), Kind.FAULT);
    String text = title(event);
    if (text.equals("healed")) {
      endAll(List.of(Kind.FAULT), event, event.timeNs());
      return false;
    }
    String ended =
        switch (text) {
          case "restarted" -> "crashed";
          case "resumed" -> "paused";
          case "disk has room" -> "disk full";
          default -> END.matcher(text).replaceFirst("");
        };
    if (!ended.equals(text)) {
      return end(new Key(place, ended), event);
    }
    return LASTING.matcher(text).lookingAt() && begin(new Key(place, text), event);
  }

  private boolean begin(Key key, TraceEvent event) {
    BitSet taken = rowsOf(event);
    int row = taken.nextClearBit(0);
    taken.set(row);
    open.computeIfAbsent(key, _ -> new ArrayDeque<>(1)).add(new Open(event, row));
    return true;
  }

  private BitSet rowsOf(TraceEvent begin) {
    return rows.computeIfAbsent(new Place(begin.node(), begin.kind()), _ -> new BitSet());
  }

  private boolean end(Key key, TraceEvent event) {
    return end(key, event, event.timeNs());
  }

  private boolean end(Key key, @Nullable TraceEvent event, long endNs) {
    Deque<Open> same = open.get(key);
    if (same == null) {
      return false;
    }
    Open first = same.remove();
    if (same.isEmpty()) {
      open.remove(key);
    }
    rowsOf(first.begin()).clear(first.row());
    finished.accept(new Span(first.begin(), event, endNs, first.row()));
    return true;
  }

  /** Ends what is still open when the timeline ends. */
  void finish(long endNs) {
    endAll(List.of(Kind.FAULT, Kind.REQUEST), null, endNs);
  }

  private void endAll(List<Kind> kinds, @Nullable TraceEvent event, long endNs) {
    for (Key key : List.copyOf(open.keySet())) {
      while (kinds.contains(key.place().kind()) && open.containsKey(key)) {
        var _ = end(key, event, endNs);
      }
    }
  }
}
