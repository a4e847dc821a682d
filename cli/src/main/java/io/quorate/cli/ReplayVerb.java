package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.export.DatagramSink;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.report.RunLines;
import io.quorate.fabric.report.RunOutcome;
import io.quorate.fabric.run.MeasuredRuns;
import io.quorate.fabric.run.RunCapture;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.SavedServer;
import io.quorate.fabric.run.SimulatedReport;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.run.LiveReport;
import io.quorate.ovs.run.LiveRunDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate replay}: a recorded run, run again. */
@Command(
    name = "replay",
    description = {
      "Reads the fabric, faults, workload and seed from a run directory, repeats the"
          + " run and compares the digests. Exits with 1 if they differ or the run has a"
          + " violation. Exits with 3 if the run differs, but was recorded with another"
          + " version of Quorate or of the real server.",
      "For a live run, replays each replica from its recorded inputs and compares the digests of all effects. The recordings of an earlier release are only read, with exit code 3."
    },
    footer = {
      "  ./quorate replay runs/wan-three-1",
      "  ./quorate replay runs/wan-three-1 --pcap",
      "  ./quorate replay runs/wan-three-1 --out again && diff -r runs/wan-three-1 again",
      "  ./quorate replay runs/LocksTest.excludes-7 --class-path target/test-classes"
    })
final class ReplayVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "Run directory.")
  private Path run = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Write the repeated run to this directory; must not exist. Default: none.")
  private @Nullable Path out;

  @Option(
      names = "--pcap",
      description = "Write every frame to trace.pcapng in RUN, or in the directory of --out.")
  private boolean pcap;

  @Mixin private BudgetOption check = new BudgetOption();

  @Mixin private final TrialClasses classes;

  @Mixin private ServerOptions server = new ServerOptions();

  @Option(names = "--json", description = "Print the summary as JSON, without progress.")
  private boolean json;

  ReplayVerb(Console console) {
    this.console = console;
    this.classes = new TrialClasses(console);
  }

  @Override
  public Integer call() {
    if (LiveRunDirectory.isOne(run)) {
      server.requireNone("the replay of a live run starts no server");
      if (out != null) {
        throw BadFile.whole(
            "--out", "the replay of a live run writes no directory", "leave it out");
      }
      if (pcap) {
        throw BadFile.whole(
            "--pcap", "the replay of a live run has no links", "give --capture to live run");
      }
      return live();
    }
    RunDirectory.Recorded recorded = server.read(run, classes);
    SimulatedRuns runs =
        new SimulatedRuns(console, check.budget(), DatagramSink.NONE, MeasuredRuns.recorded(run));
    RunResult result =
        out != null
            ? runs.keepingFrames(pcap).run(recorded.scenario(), out, !json).result()
            : pcap ? capture(recorded, runs) : runs.run(recorded.scenario(), !json);
    if (out != null) {
      TrialClasses.copyOrigin(run, out);
    }
    List<String> changes = SavedServer.changes(run, recorded.scenario().application());
    return console.print(SimulatedReport.ofReplay(recorded, result, changes), json);
  }

  /** Only the frames of the same run may be put into its directory. */
  private RunResult capture(RunDirectory.Recorded recorded, SimulatedRuns runs) {
    Path file = run.resolve(RunCapture.NAME);
    Path draft = run.resolve("." + RunCapture.NAME + "." + ProcessHandle.current().pid() + ".part");
    draft.toFile().deleteOnExit();
    try {
      RunResult result;
      try (PcapngWriter frames = RunCapture.create(draft, recorded.scenario())) {
        result = runs.run(recorded.scenario(), SimulatedRuns.withNames(frames), !json);
      }
      if (result.digestText().equals(recorded.digest())) {
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      } else {
        Files.delete(draft);
        console.complain(file + " was not written, since the run differs; add --out for a new run");
      }
      return result;
    } catch (IOException | UncheckedIOException e) {
      Exception cause = e instanceof UncheckedIOException wrapped ? wrapped.getCause() : e;
      throw BadFile.whole(
          file.toString(),
          "cannot be written: " + FileErrors.of(file, (IOException) Objects.requireNonNull(cause)),
          "add --out with a writable directory");
    }
  }

  /** Replays every replica of a live run from its recorded inputs. */
  private int live() {
    ReplayedRun replayed = LiveRunDirectory.replay(run, classes::withClasses);
    String version = LiveRunDirectory.version(run);
    Report report = LiveReport.ofReplay(replayed, version).plus(LiveRunDirectory.measured(run));
    int code = console.print(LiveReport.withVerdict(report, SavedRun.open(run)), json);
    if (report.outcome() == RunOutcome.UNKNOWN) {
      String why =
          replayed.isExecuted()
              ? "the difference may be harmless: "
              : "only the version that made a recording can execute it: ";
      console.complain(why + RunLines.versions(version));
    }
    return code;
  }
}
