package io.quorate.fabric.trace;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.fabric.trace.TraceEvent.Kind;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Converts a timeline to the Trace Event JSON that Perfetto opens, an event at a time. Each node is
 * a process, with a thread for its events and further threads for its faults and requests.
 *
 * <p>Slices of a thread must nest, so events have no duration and overlapping spans get a thread
 * each. Flows use {@code bind_id}, because separate flow events bind to a slice by its time, and
 * many slices share one.
 */
public final class PerfettoWriter {

  /** How every file begins. */
  public static final String START = "{\"traceEvents\":[";

  private static final String FABRIC = "fabric";

  private record Track(String node, String name) {}

  private final Appendable out;
  private final Predicate<TraceEvent> filter;
  private final long fromNs;
  private final long toNs;
  private final List<String> order;
  private final Spans spans = new Spans(this::span);
  private final Map<String, Integer> processes = new LinkedHashMap<>();
  private final Map<Track, String> tracks = new LinkedHashMap<>();
  private String separator = "\n";
  private long count;
  private long lastNs;

  private PerfettoWriter(
      Appendable out, Predicate<TraceEvent> filter, long fromNs, long toNs, List<String> order) {
    this.out = out;
    this.filter = filter;
    this.fromNs = fromNs;
    this.toNs = toNs;
    this.order = order;
  }

  /**
   * Writes the events between two times that the filter accepts, and all violations. Spans are cut
   * to these times.
   *
   * @param nodes the preferred order of the nodes
   * @return the number of events and spans written
   * @throws io.quorate.base.file.BadFile if the timeline is unreadable or malformed
   * @throws UncheckedIOException if the output fails
   */
  public static long write(
      Path timeline,
      Predicate<TraceEvent> filter,
      long fromNs,
      long toNs,
      List<String> nodes,
      Appendable out) {
    PerfettoWriter writer = new PerfettoWriter(out, filter, fromNs, toNs, nodes);
    writer.append(START);
    TimelineReader.read(timeline, writer::add);
    writer.spans.finish(writer.lastNs);
    writer.append("\n]}\n");
    return writer.count;
  }

  private void add(TraceEvent event) {
    lastNs = event.timeNs();
    boolean inSpan = spans.add(event);
    boolean shown = lastNs >= fromNs && lastNs <= toNs && filter.test(event);
    if (inSpan || !(shown || event.isViolation())) {
      return;
    }
    count++;
    String flow = "";
    if (event.kind() == Kind.RECEIVE && !event.peer().isEmpty()) {
      long sentNs = event.detail().sentNs() < 0 ? lastNs : event.detail().sentNs();
      flow = ",\"bind_id\":" + count + ",\"flow_in\":true";
      instant(
          event.peer(),
          sentNs,
          "\"cat\":\"send\",\"name\":" + string(event.text() + " to " + event.node()),
          ",\"bind_id\":" + count + ",\"flow_out\":true");
    }
    instant(event.node(), lastNs, describe(event, name(event), ""), flow);
  }

  private static String name(TraceEvent event) {
    return switch (event.kind()) {
      case DROP -> "lost " + event.text();
      case FAULT -> Spans.title(event);
      default -> event.text().isEmpty() ? event.kind().word() : event.text();
    };
  }

  private void instant(String node, long timeNs, String description, String flow) {
    emit("X", track(node, "events"), timeNs, "\"dur\":0," + description + flow);
  }

  private void span(Spans.Span span) {
    TraceEvent begin = span.begin();
    TraceEvent end = span.end();
    boolean shown = filter.test(begin) || (end != null && filter.test(end));
    if (!shown || span.endNs() < fromNs || begin.timeNs() > toNs) {
      return;
    }
    count++;
    String rows = begin.kind() == Kind.FAULT ? "faults " : "requests ";
    String track = track(begin.node(), rows + (span.row() + 1));
    String outcome = end == null ? "unfinished" : end.text();
    emit("B", track, Math.max(fromNs, begin.timeNs()), describe(begin, name(begin), outcome));
    emit("E", track, Math.min(toNs, span.endNs()), "\"cat\":" + string(begin.kind().word()));
  }

  private static String describe(TraceEvent event, String name, String end) {
    StringBuilder args = new StringBuilder();
    if (event.slot() != TraceEvent.NO_SLOT) {
      args.append("\"slot\":").append(event.slot());
    }
    argument(args, "ballot", event.ballot());
    argument(args, "peer", event.peer());
    argument(args, "from", event.detail().from());
    argument(args, "to", event.detail().to());
    argument(args, "request", event.requestName());
    argument(args, "role", event.detail().role());
    argument(args, "state", event.detail().state());
    argument(args, "end", end);
    return "\"cat\":\""
        + event.kind().word()
        + "\",\"name\":"
        + string(name)
        + ",\"args\":{"
        + args
        + "}";
  }

  private static void argument(StringBuilder args, String name, String value) {
    if (!value.isEmpty()) {
      args.append(args.isEmpty() ? "\"" : ",\"").append(name).append("\":").append(string(value));
    }
  }

  /** Returns the track's {@code pid} and {@code tid} fields, and names it on its first use. */
  private String track(String node, String name) {
    Track track = new Track(node, name);
    String known = tracks.get(track);
    if (known != null) {
      return known;
    }
    boolean isNew = !processes.containsKey(node);
    // A process has the id of its first thread, because Perfetto treats ids as Linux does.
    int thread = tracks.size() + 1;
    String ids = "\"pid\":" + processes.computeIfAbsent(node, _ -> thread) + ",\"tid\":" + thread;
    tracks.put(track, ids);
    if (isNew) {
      metadata(ids, "process_name", "\"name\":" + string(node.isEmpty() ? FABRIC : node));
      metadata(ids, "process_sort_index", "\"sort_index\":" + (order.indexOf(node) + 1));
    }
    metadata(ids, "thread_name", "\"name\":" + string(name));
    return ids;
  }

  private void metadata(String track, String name, String args) {
    emit("M", track, 0, "\"name\":\"" + name + "\",\"args\":{" + args + "}");
  }

  /** The format's times are microseconds, whatever its {@code displayTimeUnit} says. */
  private void emit(String phase, String track, long timeNs, String fields) {
    String micros = BigDecimal.valueOf(timeNs, 3).toPlainString();
    append(
        separator
            + "{\"ph\":\""
            + phase
            + "\","
            + track
            + ",\"ts\":"
            + micros
            + ","
            + fields
            + "}");
    separator = ",\n";
  }

  /** Some versions of Perfetto cannot parse a string that ends with a backslash. */
  private static String string(String text) {
    return JsonText.write(Printable.visible(text.endsWith("\\") ? text + " " : text));
  }

  private void append(String text) {
    UncheckedIo.run(() -> out.append(text));
  }
}
