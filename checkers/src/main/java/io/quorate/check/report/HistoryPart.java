package io.quorate.check.report;

import io.quorate.check.collect.LongList;
import io.quorate.check.history.Annotation;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/** The histories of a page with their findings, as {@code history.js} reads them. */
public final class HistoryPart {

  /** {@code process} and {@code call} have a cell for each operation. */
  private record Entry(
      String name,
      boolean timed,
      long endNs,
      List<Integer> process,
      Map<Integer, String> clients,
      List<Integer> call,
      List<String> calls,
      List<String> outcomes,
      Map<Integer, String> errors,
      List<Note> notes,
      Findings findings) {}

  private record Note(int at, String text) {}

  private final Page page;
  private final long endNs;
  private final List<Entry> entries = new ArrayList<>();

  public HistoryPart(Page page) {
    this(page, 0);
  }

  /** For the histories of a run that ended at this time of the page's axis. */
  public HistoryPart(Page page, long endNs) {
    this.page = page;
    this.endNs = endNs;
  }

  /** The time of the first event, or {@link Event#NO_TIME}. */
  public static long startNs(History history) {
    long[] times = times(history);
    return times.length == 0 ? Event.NO_TIME : times[0];
  }

  /**
   * Adds a history.
   *
   * @param name distinguishes it from the page's other histories; may be empty
   * @param originNs the history's time at which the page's axis starts
   */
  public void add(String name, History history, Findings findings, long originNs) {
    add(name, history, findings, originNs, Map.of());
  }

  /** The same, with names for some of the processes. */
  public void add(
      String name,
      History history,
      Findings findings,
      long originNs,
      Map<Integer, String> clients) {
    long[] times = times(history);
    boolean timed =
        times.length > 0
            && Arrays.stream(times).noneMatch(time -> time == Event.NO_TIME)
            && times[times.length - 1] > originNs;
    Arrays.setAll(times, at -> timed ? times[at] - originNs : at);
    Entry entry =
        new Entry(
            name,
            timed,
            timed ? endNs : 0,
            IntStream.range(0, history.size()).mapToObj(history::processOf).toList(),
            clients,
            IntStream.range(0, history.size()).mapToObj(history::callOf).toList(),
            history.calls().stream().map(call -> Page.label(call.toString())).toList(),
            history.calls().stream().map(HistoryPart::outcome).toList(),
            errors(history),
            history.annotations().stream().map(HistoryPart::note).toList(),
            findings);
    addColumns(history, times, timed, entries.size());
    entries.add(entry);
  }

  /** Completes the part, also if it has no history. */
  public void finish() {
    page.json("histories", entries);
  }

  /**
   * An operation's length is in events. If it never returned, that is -1, or -2 minus the
   * nanoseconds after which its client gave up.
   */
  private void addColumns(History history, long[] times, boolean timed, int index) {
    long[] invoked = new long[history.size()];
    long[] lengths = new long[history.size()];
    Arrays.setAll(invoked, history::invokedAt);
    Arrays.setAll(
        lengths,
        op -> history.returnedAt(op) == History.NEVER ? -1 : history.returnedAt(op) - invoked[op]);
    for (int op = 0; op < lengths.length; op++) {
      long gaveUpNs = lengths[op] < 0 ? history.operation(op).returnedNs() : Event.NO_TIME;
      if (timed && gaveUpNs != Event.NO_TIME) {
        lengths[op] = -2 - Math.max(0, gaveUpNs - history.operation(op).invokedNs());
      }
    }
    page.differences("times-" + index, times);
    page.differences("invoked-" + index, invoked);
    page.numbers("lengths-" + index, lengths);
  }

  private static long[] times(History history) {
    LongList times = new LongList();
    history.forEachEvent(event -> times.add(event.timeNs()), note -> times.add(note.timeNs()));
    return times.toArray();
  }

  private static String outcome(Call call) {
    return call.outcome().name().toLowerCase(Locale.ROOT);
  }

  private static Map<Integer, String> errors(History history) {
    Map<Integer, String> errors = new LinkedHashMap<>();
    for (int op = 0; op < history.size(); op++) {
      Object error = history.errorOf(op);
      if (error != null) {
        errors.put(op, Page.label(Edn.print(error)));
      }
    }
    return errors;
  }

  private static Note note(Annotation note) {
    String value = note.value() == null ? "" : " " + Edn.print(note.value());
    return new Note(note.at(), Page.label(note.f() + value));
  }

  /** Writes a page that has only this part. */
  public static void writePage(Path file, History history, String title, Findings findings) {
    Page page = new Page(title);
    HistoryPart part = new HistoryPart(page);
    part.add("", history, findings, HistoryPart.startNs(history));
    part.finish();
    page.write(file, HtmlReport.class, "report/check.js");
  }
}
