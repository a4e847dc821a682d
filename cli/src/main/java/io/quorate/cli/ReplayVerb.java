package io.quorate.cli;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Summary;
import io.quorate.ovs.replay.ReplayedRun;
import io.quorate.ovs.run.LiveRunDirectory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate replay}: a recorded run, run again. */
@Command(
    name = "replay",
    description = {
      "Takes the fabric, faults, workload and seed from the directory of a"
          + " run, runs it again and compares the digests. Exit code 1 if they differ, or if the run shows a violation;"
          + " 3 if another version of the program made the run and it differs.",
      "Of a live run it executes every replica again, from what that was driven with, and compares"
          + " the digests of all effects."
    },
    footer = {
      "  ./quorate replay runs/wan-three-1",
      "  ./quorate replay runs/wan-three-1 --out again && diff -r runs/wan-three-1 again"
    })
final class ReplayVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "Directory that a run left.")
  private Path run = Path.of("");

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Leave a directory of the repeated run; must not exist. Default: none.")
  private @Nullable Path out;

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Real time for checking the history. Default: 60s.")
  private long budgetNs = 60_000_000_000L;

  @Option(names = "--json", description = "Print the summary as JSON, and no progress.")
  private boolean json;

  ReplayVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    if (LiveRunDirectory.isOne(run)) {
      return live();
    }
    RunDirectory.Recorded recorded = RunDirectory.read(run);
    SimulatedRuns recording = new SimulatedRuns(console, Budget.of(Duration.ofNanos(budgetNs)));
    RunResult result =
        out == null
            ? recording.run(recorded.scenario(), !json)
            : recording.run(recorded.scenario(), out, !json).result();
    boolean same = result.digestText().equals(recorded.digest());
    if (json) {
      Map<String, String> more = new LinkedHashMap<>();
      more.put("recorded-digest", recorded.digest());
      more.put("recorded-version", recorded.version());
      more.put("replay", same ? "same" : recorded.isOfThisVersion() ? "different" : "unknown");
      console.out().printJson(Summary.json(recorded.scenario(), result, more));
    } else {
      console.out().print(Summary.text(recorded.scenario(), result));
      console.out().print("replay         " + verdict(recorded, same) + "\n");
    }
    int code = ExitCode.of(result.outcome());
    return same ? code : ExitCode.worse(code, RunVersions.differs(recorded.version()));
  }

  private static String verdict(RunDirectory.Recorded recorded, boolean same) {
    if (same) {
      return "the same digest as recorded, " + recorded.digest();
    }
    return recorded.isOfThisVersion()
        ? "DIFFERS: recorded was the digest " + recorded.digest()
        : "unknown: recorded was the digest "
            + recorded.digest()
            + ", but "
            + RunVersions.told(recorded.version());
  }

  /** Replays every replica of a live run from its recorded inputs. */
  private Integer live() {
    ReplayedRun replayed = LiveRunDirectory.replay(run);
    String version = LiveRunDirectory.version(run);
    int code =
        replayed.isFine()
            ? ExitCode.FINE
            : replayed.violations().isEmpty() ? RunVersions.differs(version) : ExitCode.VIOLATION;
    if (json) {
      console.out().printJson(LiveRunDirectory.json(replayed) + "\n");
    } else {
      replayed.instances().forEach(each -> console.out().print(LiveRunDirectory.line(each)));
      console.out().print("replay         " + LiveRunDirectory.replay(replayed) + "\n");
    }
    if (code == ExitCode.UNKNOWN) {
      console.complain("whether that is wrong is unknown: " + RunVersions.told(version));
    }
    return code;
  }
}
