package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fixture.Programs;
import io.quorate.hosts.LoggedSteps;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Release 0.5.0 wrote this packet log on a live fabric, and its client got the stored replies. They
 * depend on the order of the server's threads, on its timers, random bytes and process id. If this
 * test fails, users' logs no longer rebuild their servers: fix the code, and keep the files.
 */
@Live(programs = {"cc", "unshare"})
final class ReleasedLogTest {

  private static final Path STORED =
      Path.of(
          System.getProperty("quorate.root", ".."), "ovs-bridge/src/test/resources/log-of-0.5.0");

  @TempDir private Path folder = Path.of("");

  @Test
  void theLogRebuildsItsServer() throws IOException {
    String program = folder.resolve("server").toString();
    List<String> compile =
        List.of("cc", "-O1", "-pthread", "-o", program, STORED.resolve("server.c").toString());
    assertThat(Programs.builder(compile).inheritIO().start().onExit().join().exitValue()).isZero();
    List<Step> steps =
        LoggedSteps.of(
            STORED.resolve("log1-0000000000000000"), Ipv4Address.parse(PreloadedNetwork.HOST));

    List<StepReport> reports = new ArrayList<>();
    try (PreloadedServer server =
        new PreloadedServer("exec " + program, 0, folder.resolve("output"))) {
      server.revision(steps.getFirst().revision());
      for (Step step : steps) {
        reports.add(onlyReport(server, step));
      }
    }

    assertThat(PreloadedServer.text(reports))
        .isEqualTo(String.join("|", Files.readAllLines(STORED.resolve("replies.txt"))));
  }

  /** No step has two datagrams. A repeated step may have left a report on the step before. */
  private static StepReport onlyReport(PreloadedServer server, Step step) throws IOException {
    StepReport report = server.exchange(step);
    while (report.number() < step.number() && report.state() == StepReport.State.AT_REST) {
      report = server.exchange(step);
    }
    assertThat(report.state()).as("step %d", step.number()).isEqualTo(StepReport.State.AT_REST);
    return report;
  }
}
