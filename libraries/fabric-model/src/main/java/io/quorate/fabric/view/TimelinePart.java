package io.quorate.fabric.view;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.check.collect.LongList;
import io.quorate.check.report.Page;
import io.quorate.fabric.cause.Cause;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.tally.SlotsFile;
import io.quorate.fabric.trace.TraceEvent;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The events of a page, in columns that {@code events.js} reads. Of a long run it keeps one stretch
 * in full, and outside it only the cause and the events from which the overview is drawn.
 */
final class TimelinePart {

  /**
   * @param shapes the distinct combinations of an event's texts
   * @param total the number of events in the file
   * @param fullFromNs the start of the stretch whose events are all kept
   */
  private record Timeline(
      List<List<String>> shapes,
      List<String> requests,
      List<String> slots,
      long total,
      long leftOut,
      long fullFromNs,
      long fullToNs,
      long lastNs) {}

  private final Set<Integer> cause = new LinkedHashSet<>();
  private final long fromNs;
  private final int firstPosition;
  private final Map<List<String>, Integer> shapes = new LinkedHashMap<>();
  private final Map<String, Integer> requests = new LinkedHashMap<>();
  private final Map<String, String> roles = new LinkedHashMap<>();
  private final Set<String> slotsSeen = new LinkedHashSet<>();
  private final LongList positions = new LongList();
  private final LongList times = new LongList();
  private final LongList flights = new LongList();
  private final LongList shapeColumn = new LongList();
  private final LongList slotColumn = new LongList();
  private final LongList requestColumn = new LongList();
  private int room;
  private int roomOutside;
  private long total;
  private long leftOut;
  private long fullFromNs = -1;
  private long fullToNs;
  private long lastNs;
  private long lastSlot;
  private long lastRequest;

  TimelinePart(@Nullable Cause failure, long fromNs, int eventsMax) {
    if (failure != null) {
      cause.addAll(failure.events());
      failure.story().forEach(sentence -> cause.addAll(sentence.events()));
    }
    int failurePosition = cause.stream().reduce(0, Math::max);
    this.fromNs = fromNs;
    this.firstPosition = fromNs == RunPage.ANYWHERE ? failurePosition - eventsMax * 3 / 4 : 0;
    this.room = eventsMax;
    this.roomOutside = eventsMax / 4;
  }

  void add(TraceEvent event, int position) {
    total++;
    lastNs = Math.max(lastNs, event.timeNs());
    if (event.kind() == TraceEvent.Kind.SEND && !cause.contains(position)) {
      return; // An arrow shows the departure already.
    }
    boolean landmark = isLandmark(event);
    if (room > 0 && position >= firstPosition && event.timeNs() >= fromNs) {
      room--;
      fullFromNs = fullFromNs < 0 ? event.timeNs() : fullFromNs;
      fullToNs = event.timeNs();
      keep(event, position);
    } else if (cause.contains(position) || (landmark && roomOutside-- > 0)) {
      keep(event, position);
    } else {
      leftOut++;
    }
  }

  private boolean isLandmark(TraceEvent event) {
    String role = event.detail().role();
    boolean newRole = !role.isEmpty() && !role.equals(roles.put(event.node(), role));
    return switch (event.kind()) {
      case FAULT, ELECTION, CONFIGURATION -> true;
      case NOTE -> event.node().isEmpty() || !event.ballot().isEmpty() || newRole;
      default -> newRole;
    };
  }

  private void keep(TraceEvent event, int position) {
    positions.add(position);
    times.add(event.timeNs());
    TraceEvent.Detail detail = event.detail();
    flights.add(detail.sentNs() < 0 ? -1 : Math.max(0, event.timeNs() - detail.sentNs()));
    List<String> shape =
        Stream.of(
                event.kind().word(),
                event.node(),
                event.peer(),
                event.ballot(),
                event.text(),
                detail.from(),
                detail.to(),
                detail.role(),
                detail.state())
            .map(Page::label)
            .toList();
    Integer known = shapes.putIfAbsent(shape, shapes.size());
    shapeColumn.add(known == null ? -1 : known);
    keepSlot(event.slot());
    keepRequest(detail.request());
  }

  private void keepSlot(long slot) {
    if (slot == TraceEvent.NO_SLOT) {
      slotColumn.add(0);
    } else {
      slotColumn.add(step(slot - lastSlot));
      lastSlot = slot;
      slotsSeen.add(Long.toString(lastSlot));
    }
  }

  private void keepRequest(String request) {
    if (request.isEmpty()) {
      requestColumn.add(0);
    } else {
      int index = requests.computeIfAbsent(request, _ -> requests.size());
      requestColumn.add(step(index - lastRequest));
      lastRequest = index;
    }
  }

  /**
   * Encodes the difference from the last cell that had a value, leaving 0 for cells without one.
   */
  private static long step(long difference) {
    return difference < 0 ? difference : difference + 1;
  }

  void addTo(Page page, SavedRun run) {
    page.json(
        "timeline",
        new Timeline(
            List.copyOf(shapes.keySet()),
            List.copyOf(requests.keySet()),
            run.has(SlotsFile.NAME) ? slots(run.file(SlotsFile.NAME)) : List.of(),
            total,
            leftOut,
            fullFromNs,
            fullToNs,
            lastNs));
    page.differences("position", positions.toArray());
    page.differences("time", times.toArray());
    page.numbers("flight", flights.toArray());
    page.numbers("shape", shapeColumn.toArray());
    page.numbers("slot", slotColumn.toArray());
    page.numbers("request", requestColumn.toArray());
  }

  /** The lines of {@code slots.txt} about slots that the page has events of. */
  private List<String> slots(Path file) {
    try (BufferedReader lines = TextFile.lines(file)) {
      return lines.lines().filter(this::isOfSeenSlot).map(Page::label).toList();
    } catch (IOException e) {
      throw BadFile.whole(
          file.toString(), "cannot be read: " + FileErrors.of(file, e), "check its permissions");
    }
  }

  private boolean isOfSeenSlot(String line) {
    String[] words = line.split(" ", 3);
    return words.length == 3 && slotsSeen.contains(words[1]);
  }
}
