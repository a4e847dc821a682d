package io.quorate.ovs.run;

import io.quorate.base.disk.StagedDirectory;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.measure.MeasuredLines;
import io.quorate.fabric.report.Label;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.fabric.tally.SlotLog;
import io.quorate.fabric.trace.TraceLog;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What a live run leaves behind:
 *
 * <pre>
 *   live.json        what was run, and the verdict
 *   fabric.yaml      the fabric as it was
 *   classes/         the user's classes that it names
 *   faults.yaml      the fault schedule
 *   history.edn, history.jsonl    as a simulated run's; history-2.edn of a further group
 *   requests.csv     the times of each request
 *   timeline.jsonl.gz  messages, deliveries and elections from inputs/, with requests and faults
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

  public static final String FABRIC = "fabric.yaml";
  public static final String FAULTS = "faults.yaml";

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

    public Heading with(FaultSchedule happened) {
      return new Heading(fabric, kind, seed, durationNs, workload, happened);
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
          wanted.toString(), "cannot be created: " + e.getMessage(), "choose a writable directory");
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
    return field(directory, "version", ProgramVersion.FIRST);
  }

  /** True for a live run in which the fast path has taken requests. */
  public static boolean usedFastPath(Path directory) {
    String label = Label.FAST_PATH.word();
    return isOne(directory)
        && read(
            directory,
            fields ->
                fields.has("figures")
                    && fields.object("figures").has(label)
                    && fields.object("figures").text(label).startsWith(FastPathStatus.USED));
  }

  static String field(Path directory, String key, String absent) {
    return read(directory, fields -> fields.has(key) ? fields.text(key) : absent);
  }

  private static <T> T read(Path directory, Function<JsonObject, T> reader) {
    Path file = directory.resolve(LIVE);
    try {
      return reader.apply(JsonText.object(TextFile.read(file).text()));
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          file.toString(), String.valueOf(e.getMessage()), "use an unmodified run directory");
    }
  }

  /** The figures that a saved run measured. Runs before 0.8.0 have none. */
  public static List<Line> measured(Path directory) {
    return read(directory, fields -> fields.has("answered") ? measured(fields) : List.of());
  }

  private static List<Line> measured(JsonObject fields) {
    JsonObject texts = fields.object("figures");
    List<Line> lines = new ArrayList<>();
    MeasuredLines.LABELS.stream()
        .filter(label -> texts.has(label.word()))
        .forEach(label -> lines.add(Line.of(label, Printable.visible(texts.text(label.word())))));
    MeasuredLines.KEYS.forEach(key -> lines.add(Line.field(key, fields.get(key))));
    return lines;
  }

  /** What was run. The default workload stands for clients that were the user's. Loads no class. */
  public static LiveScenario scenario(Path directory) {
    Fabric fabric = fabric(directory);
    String text = field(directory, "workload", "");
    Workload workload = Workload.parse(text.isEmpty() ? "kv" : text);
    return new LiveScenario(
        fabric,
        workload,
        FaultFile.parse(TextFile.read(directory.resolve(FAULTS)), fabric),
        read(directory, fields -> fields.has("seed") ? fields.number("seed") : 1L),
        read(directory, fields -> fields.number("duration-ns")),
        workload.protocol());
  }

  public static Fabric fabric(Path directory) {
    return FabricFile.parse(TextFile.read(directory.resolve(FABRIC)));
  }

  /** {@code code} may give the fabric another class path. */
  public static ReplayedRun replay(Path directory, UnaryOperator<Fabric> code) {
    if (!fabric(directory).hasPaxos()) {
      throw BadFile.whole(
          directory.toString(),
          "a live run without Paxos records nothing to replay",
          "repeat it with its fabric.yaml and faults.yaml");
    }
    return ReplayedRun.of(
        code.apply(fabric(directory)),
        directory.resolve(FABRIC),
        RunFile.INPUTS.in(directory),
        SlotLog.NONE,
        TraceLog.NONE);
  }

  /** Writes the results, moves the directory to its final name and returns the report. */
  public Report finish(Heading heading, LiveResult result) {
    for (LiveResult.ServiceResult service : result.services()) {
      boolean first = service.group() == heading.fabric().group().id();
      service.judged().save(draft.path(), first ? "" : "-" + service.group());
    }
    return finish(heading.faults(), LiveReport.of(heading, result));
  }

  public Report finish(FaultSchedule faults, Report report) {
    try {
      Files.writeString(draft.file(FAULTS), FaultFile.write(faults));
      Files.writeString(draft.file("summary.txt"), report.text());
      Files.writeString(draft.file(LIVE), report.json());
    } catch (IOException e) {
      throw unwritable(e);
    }
    keep();
    return report.plus(RunLines.directory(place()));
  }

  private BadFile unwritable(IOException e) {
    return BadFile.whole(
        place().toString(),
        "cannot be written: " + e.getMessage(),
        "check the free space on the disk");
  }

  /** Moves the draft to its final name as it is. */
  void keep() {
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
