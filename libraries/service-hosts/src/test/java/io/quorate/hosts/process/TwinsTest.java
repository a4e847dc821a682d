package io.quorate.hosts.process;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.base.text.Printable;
import io.quorate.fixture.Rounds;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.Joined;
import io.quorate.hosts.stream.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Campaigns with Java services rely on {@link SteppedServer} to do what the preloaded library does.
 * So both run the same program, get the same drawn steps, and must give the same bytes as reports.
 */
@Tag("real")
final class TwinsTest {

  @TempDir private Path folder;

  @Test
  void theJavaServerAndTheLibraryGiveTheSameReports() throws IOException {
    ServerCommand twin = ServerCommand.of("exec " + TwinProgram.compile(folder), TwinProgram.PORT);
    long first = Long.getLong("seed", 1);
    int seeds = Integer.getInteger("seeds", Rounds.of(60));
    for (long seed = first; seed < first + seeds; seed++) {
      try (ServerProcess library =
          ServerProcess.launch(seed % 2 == 0 ? twin : twin.withoutNamespaces())) {
        compare(seed, new SteppedServer(new TwinProgram()), library);
      }
    }
  }

  private static void compare(long seed, SteppedServer java, ServerProcess library) {
    DrawnSteps steps = new DrawnSteps(seed);
    for (int i = 0; i < steps.length(); i++) {
      Step step = steps.next();
      library.send(step);
      List<StepReport> ofJava = java.take(step);
      List<StepReport> ofLibrary = library.receive();
      // The last report has another state than the others, so lists of two lengths differ in time.
      for (int at = 0; at < ofJava.size(); at++) {
        if (!Arrays.equals(ofJava.get(at).encode(), ofLibrary.get(at).encode())) {
          throw new AssertionError(
              "./test --only TwinsTest -Dseeds=1 -Dseed=%d%nstep %d: %s to port %d, %s%nJava:    %s%nlibrary: %s"
                  .formatted(
                      seed,
                      step.number(),
                      step.kind(),
                      step.port(),
                      describe(step.segments(), step.payload()),
                      describe(ofJava.get(at)),
                      describe(ofLibrary.get(at))));
        }
      }
      ofJava.forEach(steps::learn);
    }
  }

  private static String describe(StepReport report) {
    byte[] bytes = report.datagram() == null ? new byte[0] : report.datagram().payload();
    return "%s %d, signs %d, timer %d, %s"
        .formatted(
            report.state(),
            report.index(),
            report.signs(),
            report.timerNs(),
            describe(DrawnSteps.segmentsOf(report), bytes));
  }

  private static String describe(List<Segment> segments, byte[] datagram) {
    String text = new String(segments.isEmpty() ? datagram : Joined.content(segments), US_ASCII);
    return "%s with %d bytes ...%s"
        .formatted(
            segments.isEmpty() ? "a datagram" : segments,
            text.length(),
            Printable.visible(text.substring(Math.max(0, text.length() - 8))));
  }
}
