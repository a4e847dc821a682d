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

/** A recorded timeline, shown on a terminal. */
public final class Timeline {

  /** Up to so many events are kept in memory, which saves a second reading of the file. */
  private static final int KEPT_MAX = 50_000;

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
    return show(file, filter, _ -> true, nodes, width, style, out);
  }

  /** As above, for those of the events that a further condition accepts. */
  public static long show(
      Path file,
      TimelineFilter filter,
      Predicate<TraceEvent> condition,
      List<String> nodes,
      int width,
      TimelineStyle style,
      Appendable out) {
    Predicate<TraceEvent> matches = event -> filter.shows(event) && condition.test(event);
    Set<String> touched = new LinkedHashSet<>();
    List<TraceEvent> kept = new ArrayList<>();
    List<TraceEvent> violations = new ArrayList<>();
    long[] count = new long[1];
    TimelineReader.read(
        file,
        filter,
        event -> {
          if (matches.test(event)) {
            touched.add(event.node());
            touched.add(event.peer());
            if (++count[0] <= KEPT_MAX) {
              kept.add(event);
            }
          }
          if (event.isViolation()) {
            violations.add(event);
          }
        });
    TimelineView view = new TimelineView(out, columns(touched, nodes), width, style);
    if (count[0] <= KEPT_MAX) {
      kept.forEach(view::draw);
    } else {
      TimelineReader.read(
          file,
          filter,
          event -> {
            if (matches.test(event)) {
              view.draw(event);
            }
          });
    }
    listViolations(violations, width, out);
    return count[0];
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

  private static List<String> columns(Set<String> touched, List<String> nodes) {
    touched.remove("");
    List<String> columns = new ArrayList<>(nodes);
    columns.retainAll(touched);
    touched.removeAll(columns);
    columns.addAll(touched);
    return columns;
  }
}
