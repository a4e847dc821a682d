package io.quorate.fabric.trace;

import io.quorate.base.file.BadFile;
import io.quorate.base.text.Printable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;

/** A recorded timeline, {@code timeline.jsonl}, shown on a terminal. */
public final class Timeline {

  private Timeline() {}

  /**
   * Draws the matching events with one column per node involved, then lists all invariant
   * violations regardless of the filter.
   *
   * @param nodes the preferred column order; other nodes follow
   * @param width maximum line length
   * @return the number of events drawn, excluding the final list
   * @throws BadFile if the file is unreadable or malformed
   */
  public static long show(
      Path file,
      TimelineFilter filter,
      List<String> nodes,
      int width,
      TimelineStyle style,
      Appendable out) {
    return show(file, filter::shows, nodes, width, style, out);
  }

  /** As above, for the events that any predicate accepts. */
  public static long show(
      Path file,
      Predicate<TraceEvent> filter,
      List<String> nodes,
      int width,
      TimelineStyle style,
      Appendable out) {
    TimelineView view = new TimelineView(out, columns(file, filter, nodes), width, style);
    List<TraceEvent> violations = new ArrayList<>();
    long[] drawn = new long[1];
    TimelineReader.read(
        file,
        event -> {
          if (filter.test(event)) {
            view.draw(event);
            drawn[0]++;
          }
          if (event.isViolation()) {
            violations.add(event);
          }
        });
    listViolations(violations, width, out);
    return drawn[0];
  }

  private static void listViolations(List<TraceEvent> violations, int width, Appendable out) {
    try {
      for (TraceEvent each : violations) {
        String text = String.format(Locale.ROOT, "%.9f s: %s", each.timeNs() / 1e9, each.text());
        String plain = Printable.visible(text);
        out.append('\n')
            .append(LineWrap.join(List.of(plain.split(" ", -1)), " ", width))
            .append('\n');
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> columns(Path file, Predicate<TraceEvent> filter, List<String> nodes) {
    Set<String> touched = new LinkedHashSet<>();
    TimelineReader.read(
        file,
        event -> {
          if (filter.test(event)) {
            touched.add(event.node());
            touched.add(event.peer());
          }
        });
    touched.remove("");
    List<String> columns = new ArrayList<>(nodes);
    columns.retainAll(touched);
    touched.removeAll(columns);
    columns.addAll(touched);
    return columns;
  }
}
