package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fixture.Browser;
import io.quorate.ovs.KeptLogs;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages of a live run and of a live sweep, in a browser. */
@Live(openVSwitch = true)
@Tag("long")
final class LivePagesIT {

  private static final String POD = Invocation.ROOT + "/examples/experiments/pod.yaml";

  private Path root = Path.of("");

  @BeforeEach
  void machine() throws IOException {
    // Short, for there will be sockets in it, and open to the switches' user.
    root = Files.createTempDirectory(Path.of("/tmp"), "q");
    Files.setPosixFilePermissions(root, PosixFilePermissions.fromString("rwxr-xr-x"));
    Files.writeString(root.resolve("crash.yaml"), "faults: [{at: 1s, crash: T1, for: 1s}]");
  }

  @AfterEach
  void leaveNothing() throws IOException, InterruptedException {
    if (!root.toString().isEmpty()) {
      KeptLogs.save(root);
      quorate("live down");
      Invocation.of(root, List.of("rm", "-r", root.toString()));
    }
  }

  private Invocation quorate(String words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("env", "QUORATE_RUN=" + root + "/live"));
    command.add(Invocation.ROOT.resolve("quorate").toString());
    command.addAll(List.of(words.split(" ")));
    return Invocation.of(root, command);
  }

  private void succeed(String words) throws IOException, InterruptedException {
    Invocation call = quorate(words);
    assertThat(call.exitCode()).as(call.out() + call.err()).isZero();
  }

  @Test
  void thePageOfALiveRunAgreesWithItsSummary() throws IOException, InterruptedException {
    try (Browser page = new Browser(root.resolve("profile"))) {
      succeed(
          "live run "
              + POD
              + " --set service.delivery=packets --workload kv:reads=0,think=5ms"
              + " --faults crash.yaml --duration 3s --out run");
      succeed("view run --out page.html");
      JsonObject summary = JsonText.read(root.resolve("run/live.json"));

      page.open(root.resolve("page.html"));

      assertThat(page.text("#outcome")).contains("Passed");
      assertThat(page.text("#headline")).isEmpty();
      assertThat(page.text("#facts").replace(",", ""))
          .contains("live run", summary.number("operations") + " requests");
      assertThat(page.count("faults")).isEqualTo(1);
      assertThat(page.count("leaders")).isGreaterThan(1);
      assertThat(Double.parseDouble(page.figure("longestOutage")))
          .isLessThanOrEqualTo((double) summary.number("longest-wait-ns"));
      Legibility.assertOf(page);

      page.search("ACCEPT #3");
      assertThat(page.text("#pane")).containsPattern("T\\d → T\\d: ACCEPT #3 ");
      page.search("slot 3");
      page.click("#tabs button:nth-last-child(2)");
      page.click("#pane [data-ref^=request]");
      assertThat(page.text("#pane")).containsSubsequence("c1 sends", "ACCEPT", "c1 receives");
      assertThat(page.complaints()).isEmpty();
    }
  }

  @Test
  void thePageOfALiveSweepHasItsFaultsAndPredictions() throws IOException, InterruptedException {
    try (Browser page = new Browser(root.resolve("profile"))) {
      succeed(
          "sweep "
              + POD
              + " --live --baseline switches --vary clients=1 --seeds 1 --duration 3s"
              + " --workload kv:think=5ms --faults crash.yaml --interval 50ms --out sweep");

      page.load(root.resolve("sweep/index.html").toUri().toString());

      assertThat(page.text("figure").replaceAll("[\\s\\u00a0]+", " "))
          .contains("Throughput over time", "Dashed: predicted.", "Grey: crash T1 from ");
      assertThat(page.text("tr")).contains("longest wait ms", "predicted p50");
      assertThat(page.text("dd")).contains("live run");
      Legibility.assertOf(page);
      assertThat(page.complaints()).isEmpty();
    }
  }
}
