package io.quorate.fabric.cause;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.check.history.History;
import io.quorate.check.history.HistoryReader;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.report.Findings;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.trace.TimelineFile;
import io.quorate.fabric.trace.TimelineReader;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.verdict.DeclaredModels;
import io.quorate.fabric.verdict.VerdictFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a run directory of any kind: simulated, live or attached, of a trial or of a plain
 * network. Any file may be missing. Methods throw {@link BadFile} for one that is damaged.
 */
public final class SavedRun {

  /** A history, the name of its file, and what the check found. */
  public record CheckedHistory(String file, int group, History history, Findings findings) {
    public RunOutcome outcome() {
      return switch (findings.verdict()) {
        case "valid" -> RunOutcome.FINE;
        case "invalid" -> RunOutcome.VIOLATION;
        default -> RunOutcome.UNKNOWN;
      };
    }
  }

  private static final String FABRIC = "fabric.yaml";
  private static final String SUMMARY = "summary.json";
  private static final String LIVE = "live.json";
  private static final String HISTORY = "history.edn";
  private static final String ADVICE = "give a directory as a run left it";

  private final Path directory;
  private final @Nullable Fabric fabric;
  private final List<Violation> violations = new ArrayList<>();
  private final List<CheckedHistory> histories = new ArrayList<>();
  private String outcome = "unknown";
  private long endNs;
  private long framesLost = -1;
  private @Nullable NeededFaults neededFaults;
  private @Nullable ViolationFile firstViolation;

  private SavedRun(Path directory) {
    this.directory = directory;
    this.fabric = has(FABRIC) ? FabricFile.parse(TextFile.read(file(FABRIC))) : null;
  }

  /** Reads everything but the timeline. */
  public static SavedRun open(Path directory) {
    if (Stream.of(SUMMARY, LIVE, HISTORY).map(directory::resolve).noneMatch(Files::exists)
        && !Files.exists(TimelineFile.in(directory))) {
      throw BadFile.whole(
          directory.toString(),
          Files.exists(directory) ? "is not a run directory" : "no such directory",
          "name a directory that a run left, such as runs/wan-three-1");
    }
    SavedRun run = new SavedRun(directory);
    run.neededFaults = NeededFaults.savedIn(directory);
    run.firstViolation = ViolationFile.read(run.file(ViolationFile.NAME));
    Path file = run.file(run.isLive() ? LIVE : SUMMARY);
    try {
      JsonObject summary = JsonText.object(Files.exists(file) ? TextFile.read(file).text() : "{}");
      run.readSummary(summary);
      run.readHistories(summary);
    } catch (MalformedHistory e) {
      throw BadFile.whole(directory.toString(), String.valueOf(e.getMessage()), ADVICE);
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.toString(), String.valueOf(e.getMessage()), ADVICE);
    }
    return run;
  }

  private void readSummary(JsonObject summary) {
    outcome = summary.has("outcome") ? summary.text("outcome") : outcome;
    String end = isLive() ? "duration-ns" : "end-ns";
    endNs = summary.has(end) ? summary.number(end) : 0;
    framesLost = summary.has("frames-lost") ? summary.number("frames-lost") : -1;
    if (isLive()) {
      if (firstViolation != null) {
        violations.add(firstViolation.violation());
      }
      Stream.of("violations", "problems", "app-failures")
          .filter(summary::has)
          .flatMap(key -> summary.texts(key).stream())
          .forEach(text -> violations.add(new Violation("", endNs, text)));
    } else if (summary.has("violations")) {
      for (JsonObject each : summary.objects("violations")) {
        violations.add(
            new Violation(each.text("invariant"), each.number("time-ns"), each.text("what")));
      }
    }
  }

  private void readHistories(JsonObject summary) {
    List<Integer> groups =
        fabric == null || !fabric.hasPaxos()
            ? List.of(1)
            : fabric.services().stream().map(service -> service.group().id()).toList();
    String key = isLive() ? "services" : "groups";
    List<JsonObject> services = summary.has(key) ? summary.objects(key) : List.of();
    for (int i = 0; i < groups.size(); i++) {
      String name = i == 0 ? HISTORY : "history-" + groups.get(i) + ".edn";
      if (has(name)) {
        History history = readHistory(file(name));
        JsonObject service = i < services.size() ? services.get(i) : summary;
        String recorded = service.has("history") ? service.text("history") : "";
        Findings findings = VerdictFile.findings(file(name), history, recorded);
        histories.add(new CheckedHistory(name, groups.get(i), history, findings));
      }
    }
  }

  /** A run may fail without any request, whereas the reader takes such a history for a mistake. */
  private static History readHistory(Path file) {
    return hasNoRequests(file)
        ? new HistoryRecorder().history()
        : DeclaredModels.upgraded(HistoryReader.read(file));
  }

  /** True if a run's history file records only injected faults, and no client requests. */
  public static boolean hasNoRequests(Path file) {
    try (BufferedReader lines = TextFile.lines(file)) {
      return lines.lines().allMatch(line -> line.startsWith("{:process :nemesis,"));
    } catch (IOException | UncheckedIOException | BadFile unreadable) {
      // Ignore the unreadable file here. The error is reported later, when the history is parsed.
      return false;
    }
  }

  public Path file(String name) {
    return directory.resolve(name);
  }

  public boolean has(String name) {
    return Files.isRegularFile(file(name));
  }

  /** True for live and attached runs. */
  public boolean isLive() {
    return has(LIVE);
  }

  public @Nullable Fabric fabric() {
    return fabric;
  }

  /**
   * Returns the run's outcome: {@code fine}, {@code violation} or {@code unknown}. An invalid
   * history always gives {@code violation}. Otherwise the outcome comes from the saved summary.
   */
  public String outcome() {
    return histories.stream().anyMatch(each -> each.findings().isInvalid()) ? "violation" : outcome;
  }

  /** When the run ended, or 0 if the summary does not say. */
  public long endNs() {
    return endNs;
  }

  /** How many frames the summary counts as lost, or -1 if it does not say. */
  public long framesLost() {
    return framesLost;
  }

  /** What a live run has found outside its replay has no name, and counts as at its end. */
  public List<Violation> violations() {
    return violations;
  }

  /** True if the first violation is that of a user's service, and not of the switches. */
  boolean isOfService() {
    return !violations.isEmpty()
        && Invariant.named(violations.getFirst().invariant())
            .isShownBy(Invariant.Evidence.REQUESTS);
  }

  /** What the first violation is about; null if the run has recorded only its sentence. */
  @Nullable ViolationFile subjects() {
    return firstViolation != null && firstViolation.hasSubjects() ? firstViolation : null;
  }

  /** One for each service; none for a plain network. */
  public List<CheckedHistory> histories() {
    return histories;
  }

  /** Null if the run has not been repeated without its faults. */
  public @Nullable NeededFaults neededFaults() {
    return neededFaults;
  }

  /** Takes what the caller has found by repeating the run. */
  public void setNeededFaults(NeededFaults found) {
    neededFaults = found;
  }

  public boolean hasTimeline() {
    return Files.isRegularFile(TimelineFile.in(directory));
  }

  /** Reads the timeline, if there is one, and passes each event with its position. */
  public void forEachEvent(ObjIntConsumer<TraceEvent> action) {
    if (hasTimeline()) {
      int[] position = {0};
      TimelineReader.read(TimelineFile.in(directory), event -> action.accept(event, position[0]++));
    }
  }
}
