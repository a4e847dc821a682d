package io.quorate.fabric.run;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.trace.PcapngWriter;
import io.quorate.fabric.trace.TraceLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The frames of a saved run. They are most of its bytes, so they are kept only on request and for a
 * failure. Quorate's own code is run again for them. A user's code may not repeat, so its frames
 * are written as it runs, and deleted if it passes.
 */
public final class RunCapture implements AutoCloseable {

  public static final String NAME = "trace.pcapng";

  private static final String CUT = "the capture ends here; quorate replay --pcap writes all of it";

  private final Path file;
  private final Scenario scenario;
  private @Nullable PcapngWriter writer;
  private boolean isRequested;
  private boolean isComplete;

  RunCapture(Path file, Scenario scenario) {
    this.file = file;
    this.scenario = scenario;
    boolean isOurs =
        scenario.application() instanceof Protocol && scenario.fabric().ownProtocol() == null;
    this.writer = isOurs ? null : create(file, scenario);
  }

  /** Begins the capture of a scenario in a new file. */
  public static PcapngWriter create(Path file, Scenario scenario) {
    return PcapngWriter.create(
        file, "Quorate: fabric " + scenario.fabric().name() + ", seed " + scenario.seed());
  }

  void request(long bytesMax) {
    isRequested = true;
    writer = writer == null ? create(file, scenario) : writer;
    writer.limit(bytesMax, CUT);
  }

  /** Null if the run need not write its frames. */
  @Nullable PcapngWriter writer() {
    return writer;
  }

  /** Leaves the file that this result calls for, or none. */
  void complete(RunResult result) {
    if (isComplete) {
      return;
    }
    isComplete = true;
    boolean hasFailed = result.outcome() == RunResult.Outcome.VIOLATION;
    if (hasFailed && writer == null) {
      writer = create(file, scenario);
      var _ =
          Run.execute(
              scenario,
              new Outputs(writer, TraceLog.NONE),
              Progress.NONE,
              Budget.of(Duration.ZERO));
    }
    close();
    if (!hasFailed && !isRequested) {
      UncheckedIo.run(() -> Files.deleteIfExists(file));
    }
  }

  @Override
  public void close() {
    PcapngWriter open = writer;
    writer = null;
    if (open != null) {
      open.close();
    }
  }
}
