package io.quorate.ovs.run;

import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.check.history.HistoryWriter;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.TextFile;
import io.quorate.fabric.file.Units;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.ovs.replay.ReplayReport;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a live run leaves behind:
 *
 * <pre>
 *   live.json        what was run, and the verdict
 *   fabric.yaml      the fabric as it was
 *   faults.yaml      the fault schedule
 *   history.edn, history.jsonl    as a simulated run's; history-2.edn of a further group
 *   clients/         the same, as each client host recorded it
 *   hosts/           what each service host received
 *   inputs/          what each replica was driven with, since the fabric was up
 *   flows.txt        what each flow entry counted, from the first request on
 *   slots.txt        what each slot holds
 *   summary.txt      what was printed at the end
 * </pre>
 *
 * <p>It is written under another name and moved to its place when it is whole.
 */
public final class LiveRunDirectory implements AutoCloseable {

  /** Marks the directory of a live run. */
  public static final String LIVE = "live.json";

  static final String FABRIC = "fabric.yaml";

  private final StagedDirectory draft;

  /**
   * What was run.
   *
   * @param kind {@code live} or {@code attached}
   * @param workload empty if the clients were the user's
   */
  public record Heading(
      Fabric fabric,
      String kind,
      long seed,
      long durationNs,
      String workload,
      FaultSchedule faults) {

    public static Heading of(LiveScenario scenario) {
      return new Heading(
          scenario.fabric(),
          "live",
          scenario.seed(),
          scenario.durationNs(),
          scenario.workload().toString(),
          scenario.faults());
    }
  }

  private LiveRunDirectory(StagedDirectory draft) {
    this.draft = draft;
  }

  public static LiveRunDirectory create(Path wanted) {
    try {
      return new LiveRunDirectory(StagedDirectory.reserve(wanted.toAbsolutePath().normalize()));
    } catch (IOException e) {
      throw BadFile.whole(
          wanted.toString(), "cannot be made: " + e.getMessage(), "give a directory that can be");
    }
  }

  public Path draft() {
    return draft.path();
  }

  public Path place() {
    return draft.place();
  }

  /** True if the directory is one that a live run left. */
  public static boolean isOne(Path directory) {
    return Files.isRegularFile(directory.resolve(LIVE));
  }

  /** The version of the program that made a live run. */
  public static String version(Path directory) {
    Path file = directory.resolve(LIVE);
    try {
      JsonObject fields = JsonText.object(TextFile.read(file).text());
      return fields.has("version") ? fields.text("version") : ProgramVersion.FIRST;
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          file.toString(), String.valueOf(e.getMessage()), "give a directory as the run left it");
    }
  }

  public static ReplayedRun replay(Path directory) {
    if (!FabricFile.parseFound(TextFile.read(directory.resolve(FABRIC))).hasPaxos()) {
      throw BadFile.whole(
          directory.toString(),
          "a live run without Paxos records nothing to replay",
          "repeat it with its fabric.yaml and faults.yaml");
    }
    return ReplayedRun.of(directory.resolve(FABRIC), RunFile.INPUTS.in(directory));
  }

  /** Writes the results and moves the directory to its final name. */
  public void finish(Heading heading, LiveResult result) {
    for (LiveResult.ServiceResult service : result.services()) {
      boolean first = service.group() == heading.fabric().group().id();
      String name = first ? "" : "-" + service.group();
      HistoryWriter.writeEdn(service.history(), draft.file("history" + name + ".edn"));
      HistoryWriter.writeJsonLines(service.history(), draft.file("history" + name + ".jsonl"));
    }
    finish(heading.faults(), text(heading, result), json(heading, result));
  }

  public void finish(FaultSchedule faults, String summary, String json) {
    try {
      Files.writeString(draft.file("faults.yaml"), FaultFile.write(faults));
      Files.writeString(draft.file("summary.txt"), summary);
      Files.writeString(draft.file(LIVE), json + "\n");
    } catch (IOException e) {
      throw unwritable(e);
    }
    keep();
  }

  private BadFile unwritable(IOException e) {
    return BadFile.whole(
        place().toString(), "cannot be written: " + e.getMessage(), "is there room on the disk?");
  }

  public static String text(Heading heading, LiveResult result) {
    StringBuilder text = new StringBuilder();
    line(
        text,
        "fabric",
        heading.fabric().name()
            + ", "
            + heading.kind()
            + ", "
            + Units.time(heading.durationNs())
            + " of real time");
    result.figures().forEach((name, value) -> line(text, name, value));
    for (LiveResult.ServiceResult service : result.services()) {
      if (!service.hosts().hosts().isEmpty()) {
        line(text, "hosts", hosts(service.hosts()));
      }
      service.hosts().differences().forEach(each -> line(text, "VIOLATION", "hosts: " + each));
    }
    result.problems().forEach(each -> line(text, "VIOLATION", each));
    line(text, "replay", replay(result.replayed()));
    for (LiveResult.ServiceResult service : result.services()) {
      line(text, "history", history(service.verdict()));
    }
    result.unchecked().forEach(each -> line(text, "not checked", each));
    return text.toString();
  }

  static void line(StringBuilder text, String name, String value) {
    text.append(name).append(" ".repeat(Math.max(1, 15 - name.length()))).append(value);
    text.append('\n');
  }

  private static String hosts(HostLogs hosts) {
    String given = hosts.givenUp().isEmpty() ? "" : "; given up: " + hosts.givenUp();
    String others = hosts.notServed().isEmpty() ? "" : "; not served: " + hosts.notServed();
    return hosts.hosts().size()
        + " received "
        + hosts.packets()
        + " packets, "
        + (hosts.differences().isEmpty() ? "all the same in the same order" : "not the same")
        + given
        + others;
  }

  public static String replay(ReplayedRun replayed) {
    long inputs = replayed.instances().stream().mapToLong(ReplayReport::inputs).sum();
    long digests = replayed.instances().stream().mapToLong(ReplayReport::digests).sum();
    StringBuilder text = new StringBuilder();
    text.append(replayed.instances().size()).append(" logs, ").append(inputs).append(" inputs, ");
    text.append(digests).append(" digests, ");
    text.append(replayed.isFine() ? "all the same as recorded" : "DIFFERS");
    for (ReplayReport each : replayed.instances()) {
      if (!each.agrees()) {
        text.append("\nVIOLATION      ").append(each.instance()).append(": ");
        text.append(each.difference());
      }
    }
    replayed.violations().forEach(each -> text.append("\nVIOLATION      ").append(each));
    return text.toString();
  }

  private static String history(@Nullable Verdict verdict) {
    return switch (verdict) {
      case null -> "not checked";
      case Verdict.Valid valid -> "linearizable";
      case Verdict.Invalid invalid ->
          "NOT linearizable; `quorate check` explains it from history.edn in the run directory";
      case Verdict.Unknown unknown -> "unknown: the checker's budget was spent";
    };
  }

  public static String json(Heading heading, LiveResult result) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("format", 2L);
    document.put("version", ProgramVersion.current());
    document.put("fabric", heading.fabric().name());
    document.put("seed", heading.seed());
    document.put("duration-ns", heading.durationNs());
    document.put("workload", heading.workload());
    document.put("outcome", result.outcome().name().toLowerCase(Locale.ROOT));
    document.put("figures", new LinkedHashMap<String, Object>(result.figures()));
    document.put("problems", result.problems());
    document.put("not-checked", result.unchecked());
    document.put("services", result.services().stream().map(LiveRunDirectory::document).toList());
    document.put(
        "replay",
        List.copyOf(
            result.replayed().instances().stream().map(LiveRunDirectory::document).toList()));
    return JsonText.write(document);
  }

  public static String json(ReplayedRun replayed) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("replay", replayed.isFine() ? "same" : "different");
    document.put("violations", replayed.violations());
    document.put(
        "logs",
        List.copyOf(replayed.instances().stream().map(LiveRunDirectory::document).toList()));
    return JsonText.write(document);
  }

  public static String line(ReplayReport report) {
    return String.format(
        Locale.ROOT,
        "%-22s %,12d inputs, digest %016x, next slot %d, state %016x%s%n",
        report.instance(),
        report.inputs(),
        report.digest(),
        report.nextSlot(),
        report.stateDigest(),
        report.agrees() ? "" : "  DIFFERS");
  }

  private static Map<String, Object> document(LiveResult.ServiceResult service) {
    HostLogs hosts = service.hosts();
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("group", (long) service.group());
    document.put("history", history(service.verdict()));
    document.put("hosts", hosts.hosts());
    document.put("packets", hosts.packets());
    document.put("given-up", hosts.givenUp());
    document.put("not-served", hosts.notServed());
    document.put("differences", hosts.differences());
    return document;
  }

  private static Map<String, Object> document(ReplayReport report) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("log", report.instance());
    document.put("inputs", report.inputs());
    document.put("digest", String.format("%016x", report.digest()));
    document.put("next-slot", report.nextSlot());
    if (report.difference() != null) {
      document.put("difference", report.difference());
    }
    document.put("state-digest", String.format("%016x", report.stateDigest()));
    return document;
  }

  /** Moves the draft to its final name as it is. */
  public void keep() {
    try {
      draft.moveTo(place());
    } catch (IOException e) {
      throw unwritable(e);
    }
  }

  /** Deletes an unfinished draft. */
  @Override
  public void close() {
    draft.discard();
  }
}
