package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.cause.Cause;
import io.quorate.fabric.cause.SavedRun;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.view.RunPage;
import io.quorate.fixture.Browser;
import io.quorate.fixture.Seeds;
import io.quorate.spi.Step;
import io.quorate.testkit.example.Stock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of real runs in a real browser. The scripts depend on the timeline's wording. */
@Tag("browser")
final class RunPageTest {

  private static final long MS = 1_000_000;
  private static final String HOSTILE =
      "</script><img src=//127.0.0.1:9/ onerror=alert(1)>@DATA@$1";

  @TempDir private static Path temp = Path.of("");
  private static Path crashed = Path.of("");
  private static @Nullable Browser opened;

  @BeforeAll
  static void start() {
    opened = new Browser(temp.resolve("profile"));
    crashed =
        run(
            "wan-three",
            """
            - {at: 20ms, link-down: S1-S3, for: 10ms}
            - {at: 40ms, crash: S1, for: 100ms}
            """);
  }

  @AfterEach
  void pageComplainsOfNothing() {
    assertThat(browser().complaints()).isEmpty();
  }

  @AfterAll
  static void end() {
    if (opened != null) {
      opened.close();
    }
  }

  private static Browser browser() {
    return Objects.requireNonNull(opened);
  }

  private static Path run(String fabricName, String faults) {
    return saved(scenario(fabricName, "kv:clients=1,think=5ms", "faults:\n" + faults, 200 * MS, 1));
  }

  private static Scenario scenario(
      String fabricName, String workload, String faults, long durationNs, long seed) {
    Fabric fabric = TestFabrics.shipped(fabricName);
    return new Scenario(
        fabric, Workload.parse(workload), TestFabrics.faults(faults, fabric), seed, durationNs);
  }

  private static Path saved(Scenario scenario) {
    Path place = temp.resolve(scenario.fabric().name());
    try (RunDirectory directory = RunDirectory.create(place, scenario)) {
      directory.finish(
          Run.execute(
              scenario, directory.outputs(), Progress.NONE, Budget.of(Duration.ofMinutes(10))));
      return directory.place();
    }
  }

  private static Browser open(Path run, String fragment) {
    Path page = run.resolve(RunPage.NAME);
    SavedRun saved = SavedRun.open(run);
    RunPage.write(saved, Cause.of(saved), page, RunPage.ANYWHERE, RunPage.EVENTS_MAX);
    browser().open(page.toUri() + fragment);
    return browser();
  }

  @Test
  void aLinkLeadsToAMomentOfARunWhoseLeaderCrashes() {
    Browser page = open(crashed, "#at=" + 100 * MS);

    assertThat(page.text("#outcome")).contains("Passed");
    assertThat(page.count("leaders")).isEqualTo(2);
    assertThat(page.count("faults")).isEqualTo(2);
    assertThat(page.count("outages")).isPositive();
    assertThat(page.count("nodes")).isEqualTo(16);
    assertThat(page.text("#members")).contains("S1down", "leader", "follower");
    assertThat(page.text("#members")).containsPattern("trusts S[23]").doesNotContain("trusts node");

    page.press("p");
    page.press("p");
    assertThat(Double.parseDouble(page.figure("cursor"))).isGreaterThan(100.0 * MS);

    page.search("lost S1");
    page.click("#close-up");
    assertThat(page.count("lost")).isPositive();
  }

  @Test
  void theTopologySaysWhichHostsVoteAtTheCursor() {
    String faults =
        """
        faults:
        - {at: 50ms, reconfigure: {remove: S3}}
        """;
    Path run =
        saved(scenario("wan-three-standby", "kv:clients=1,think=5ms", faults, 1_500 * MS, 1));

    assertThat(open(run, "#at=" + 20 * MS).text("#topology")).contains("all hosts vote");
    assertThat(open(run, "#at=" + 1_400 * MS).text("#topology")).contains("the voters are h1, h2");
  }

  @Test
  void aRunThatPassedOpensOnMessagesThatCanBeRead() {
    Browser page = open(crashed, "");

    assertThat(page.count("events")).isBetween(20, 150);
    assertThat(overlappingLabels(page)).isEmpty();
  }

  @Test
  void aViolationOpensWithItsOperationsAndItsPartition() throws IOException {
    String faults = Files.readString(TestFabrics.root().resolve("faults/clock-runs-away.yaml"));
    LongFunction<Scenario> readers =
        seed ->
            scenario(
                "wan-three-kv-leases", "kv:clients=1,reads=98,keys=1", faults, 1_000 * MS, seed);
    long stale =
        Seeds.first(
            "a read is stale",
            seed ->
                !Run.execute(
                        readers.apply(seed), Outputs.NONE, Progress.NONE, Budget.unlimitedTime())
                    .violations()
                    .isEmpty());
    Browser page = open(saved(readers.apply(stale)), "");

    assertThat(page.count("drawn")).as("the read and the writes around it").isEqualTo(3);
    assertThat(page.count("cut")).isEqualTo(2);
    assertThat(page.text("#topology")).contains("partition WAN0 S1 | S2 S3 WAN1");
    assertThat(page.text("#pane")).contains("relies on its lease");
    assertThat(overlappingLabels(page)).isEmpty();
  }

  /** Has the page drawn again, and compares the boxes of all texts on each canvas. */
  private static String overlappingLabels(Browser page) {
    page.evaluate(
        """
        (() => {
          const draw = CanvasRenderingContext2D.prototype.fillText;
          window.labels = new Map();
          CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
            const size = this.measureText(text);
            const box = [x - size.actualBoundingBoxLeft, y - size.actualBoundingBoxAscent,
              x + size.actualBoundingBoxRight, y + size.actualBoundingBoxDescent];
            labels.set([this.canvas.ariaLabel, text, x, y].join(), { on: this.canvas, text, box });
            draw.call(this, text, x, y);
          };
        })()\
        """);
    page.press("d");
    page.press("d");
    assertThat(Integer.parseInt(page.evaluate("labels.size"))).isGreaterThan(30);
    return page.evaluate(
        """
        d3.cross(labels.values(), labels.values())
          .filter(([a, b]) => a !== b && a.on === b.on
            && [0, 1].every((i) => a.box[i] < b.box[i + 2] && b.box[i] < a.box[i + 2]))
          .map(([a, b]) => a.text + ' over ' + b.text).join('; ')\
        """);
  }

  @Test
  void aSlotHasItsVotesAndARequestItsWayToTheAnswer() {
    Browser page = open(crashed, "#only=slot:2&select=slot:2");

    assertThat(page.text("#pane")).startsWith("slot 2").contains("0.1S1, S2, S3chosen by");
    assertThat(page.count("events")).isBetween(10, 60);

    page.search("request c1.0 2 ");
    page.click("#tabs button:nth-last-child(2)");
    assertThat(page.text("#pane"))
        .containsSubsequence("c1 sends c1.0 2", "ACCEPT", "LEARN", "c1 receives c1.0 2");
    assertThat(page.count("drawn")).as("its operation").isEqualTo(1);
  }

  @Test
  void aRunThatIsTooLongSaysWhatIsLeftOutAndKeepsItsOverview() {
    Path file = temp.resolve("short.html");
    SavedRun saved = SavedRun.open(crashed);
    RunPage.write(saved, Cause.of(saved), file, 150 * MS, 400);
    browser().open(file);
    browser().press("0");

    assertThat(browser().text("#headline")).contains("leaves out", "all messages from 15");
    assertThat(browser().count("events")).isBetween(400, 500);
    assertThat(browser().count("leaders")).isEqualTo(2);
    assertThat(browser().count("faults")).isEqualTo(2);
  }

  @Test
  void aFailedTrialOpensOnItsCauseWithTheStatesOfItsOwnModel() {
    Trial trial =
        Trial.service(() -> request -> "busy")
            .requests(_ -> HOSTILE)
            .model("free", (state, _) -> new Step<>(state, HOSTILE))
            .withoutFaults();
    Browser page = open(failed(trial, trial::check, "lock"), "");

    assertThat(page.text("#outcome")).contains("Failed");
    assertThat(page.figure("focus")).isEqualTo("cause:0");
    assertThat(page.text("#pane"))
        .contains("\"free\"", "rejected: the right answer is \"" + HOSTILE);
    assertThat(page.evaluate("document.images.length")).isEqualTo("0");
    int ofCause = page.count("events");
    page.click("#focus");
    page.press("0");
    assertThat(page.count("events")).isGreaterThan(5 * ofCause);
  }

  @Test
  void aNodeTrialShowsWhoLed() {
    NodeTrial trial =
        NodeTrial.of(Stock::new)
            .commands(_ -> "1")
            .model(0, (count, _) -> new Step<>(count + 1, count < 3 ? "ok" : "full"))
            .withoutFaults();
    Browser page = open(failed(trial, trial::check, "nodes"), "");

    assertThat(page.figure("focus")).isEqualTo("cause:0");
    assertThat(page.count("points")).isPositive();
    assertThat(page.text("#members")).contains("leader");
  }

  private static Path failed(TrialSettings<?> trial, Runnable check, String name) {
    trial.named(name).seed(1).runs(1).longestRun(Duration.ofMillis(200));
    trial.shrinking(Duration.ZERO).keptIn(temp);
    assertThatThrownBy(check::run).hasMessageContaining("not linearizable");
    return temp.resolve(name + "-1");
  }

  @Test
  void aPlainNetworkSaysWhyItHasNoHistory() {
    Browser page = open(run("campus", "- {at: 20ms, link-down: east-core, for: 10ms}"), "");

    assertThat(page.text("#history")).contains("A plain network has no");
    assertThat(page.count("faults")).isEqualTo(1);
    assertThat(page.count("lanes")).isEqualTo(10);
  }

  @Test
  void aTimelineAloneOpensWithWhateverNamesItHas() throws IOException {
    Path run = Files.createDirectory(temp.resolve("<b>&amp;"));
    Files.writeString(
        run.resolve("timeline.jsonl"),
        """
        {"time":5,"node":"NAME","kind":"note","role":"leader","state":"NAME"}
        {"time":9,"node":"__proto__","kind":"receive","peer":"NAME","slot":7,"text":"NAME","sent":5}
        {"time":9,"node":"__proto__","kind":"drop","peer":"NAME","text":"constructor: lost"}
        """
            .replace("NAME", HOSTILE));
    Browser page = open(run, "#at=7&select=event:99&only=slot:8");

    assertThat(page.evaluate("document.title")).isEqualTo("<b>&amp;");
    assertThat(page.text("#members")).contains(HOSTILE + "leader" + HOSTILE);
    assertThat(page.count("flying")).isEqualTo(1);
    assertThat(page.count("lost")).isEqualTo(1);
    page.press("]");
    assertThat(page.text("#pane")).contains(HOSTILE + " → __proto__", "Sent5 ns");
    assertThat(page.evaluate("document.images.length")).isEqualTo("0");
  }
}
