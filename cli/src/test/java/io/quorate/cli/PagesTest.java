package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fixture.Browser;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Timelines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of runs and sweeps show only what happened, and agree with the summaries. */
@Tag("browser")
final class PagesTest {

  @TempDir private static Path temp = Path.of("");
  private static @Nullable Browser opened;

  /** S1 leads, and is the clients' only way in. It is down for 300 ms. */
  private static Path leader = Path.of("");

  @BeforeAll
  static void start() throws IOException {
    opened = new Browser(temp.resolve("profile"));
    String faults = faults("{at: 50ms, crash: S1, for: 300ms}");
    leader = run("leader", "wan-three --duration 500ms --faults " + faults);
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

  private static String faults(String entries) throws IOException {
    Path file = Files.createTempFile(temp, "faults", ".yaml");
    return Files.writeString(file, "faults: [" + entries + "]").toString();
  }

  private static Path run(String name, String options) {
    Path run = temp.resolve(name);
    var _ = Invocation.of((Object[]) ("run " + options + " --out " + run).split(" "));
    Invocation view = Invocation.of("view", run, "--out", run.resolve("page.html"));
    assertThat(view.exitCode()).as(view.err()).isZero();
    return run;
  }

  private static Browser open(Path run) {
    browser().open(run.resolve("page.html"));
    return browser();
  }

  private static JsonObject summary(Path run) throws IOException {
    return JsonText.read(run.resolve("summary.json"));
  }

  private static List<JsonObject> timeline(Path run) {
    return Timelines.text(run)
        .lines()
        .map(JsonText::object)
        .filter(each -> each.has("kind"))
        .toList();
  }

  private static List<JsonObject> events(Path run, String kind) throws IOException {
    return timeline(run).stream().filter(each -> each.text("kind").equals(kind)).toList();
  }

  private static List<String> texts(String selector) {
    String all = "[...document.querySelectorAll('" + selector + "')]";
    return browser().evaluate(all + ".map(each => each.textContent).join('\\n')").lines().toList();
  }

  private static String tab(String name) {
    browser().click("#tabs button:nth-child(" + (texts("#tabs button").indexOf(name) + 1) + ")");
    return browser().text("#pane");
  }

  @Test
  void anOutageLastsToTheEndIfTheServiceNeverComesBack() throws IOException {
    String faults =
        faults(
            "{at: 200ms, crash: S1, for: 50ms}, {at: 200ms, crash: S2, for: 50ms},"
                + " {at: 200ms, crash: S3, for: 50ms}");
    Path run =
        run(
            "all",
            "wan-three-volatile --duration 400ms --workload kv:think=10ms --faults " + faults);
    Browser page = open(run);

    assertThat(Double.parseDouble(page.figure("longestOutage")))
        .isCloseTo((double) summary(run).number("end-ns") - 200e6, within(20e6));
    assertThat(page.text("#headline")).contains("never came back", "6 requests stayed open");
    assertThat(tab("Summary"))
        .contains("6 open at the end", "a leader was lost, and the service never came back");
  }

  @Test
  void anOutageThatEndsIsAsLongAsTheLongestWait() throws IOException {
    Browser page = open(leader);

    assertThat(Double.parseDouble(page.figure("longestOutage")))
        .isBetween(300e6, (double) summary(leader).number("longest-wait-ns"));
    assertThat(page.text("#headline")).isEmpty();
  }

  @Test
  void anUndecidedRunSaysWhy() throws IOException {
    Browser page =
        open(run("short", "wan-three --duration 10ms --faults " + faults("{at: 1s, crash: S1}")));

    assertThat(page.text("#outcome")).contains("Undecided");
    assertThat(page.text("#headline")).contains("ended before it had all its faults");
    assertThat(page.count("faults")).isZero();
  }

  @Test
  void aFailedRunLinksTheSlotThatFailedAndNamesItsClients() {
    Browser page =
        open(
            run(
                "lease",
                "wan-three-kv-leases --faults clock-runs-away"
                    + " --workload kv:clients=1,reads=98,keys=1"));

    String linked = page.text("#pane [data-ref^=slot]").split(",", 2)[0];
    assertThat(page.text("#headline")).contains("a client had seen slot " + linked + ":");
    assertThat(tab("Verdict")).containsPattern("c\\d\\.0 +events").doesNotContain("process ");
    Legibility.assertOf(page);
  }

  @Test
  void eachSendingHasItsOwnFate() throws IOException {
    String[] retry = events(leader, "retry").getLast().text("text").split(" ", 3);
    String name = retry[0] + " " + retry[1] + " ";
    long retries =
        events(leader, "retry").stream().filter(each -> each.text("text").startsWith(name)).count();
    Browser page = open(leader);

    page.search("request " + name + retry[2]);
    tab("Details");

    List<String> fates = texts("#sendings td:last-child");
    assertThat(fates).hasSize((int) retries + 1).anyMatch(each -> each.contains("flow tables"));
    assertThat(fates).allMatch(each -> each.contains(", lost (") || each.startsWith("reaches S"));
    assertThat(fates.getLast()).startsWith("reaches S");
    assertThat(page.count("hops")).isEqualTo(fates.size());
  }

  @Test
  void theCountsOfLossesAgreeOrSayWhyNot() throws IOException {
    int marked = events(leader, "drop").size();
    long counted = summary(leader).number("frames-lost");
    Browser page = open(leader);

    page.search("lost");

    assertThat(page.text("#pane")).startsWith(marked + " matches");
    assertThat(
            page.text("#pane")
                .contains("counts " + counted + " lost frames, and the page marks " + marked))
        .isEqualTo(counted != marked);
  }

  @Test
  void whatAnArrowSaysCanBeSearchedFor() {
    Browser page = open(leader);

    page.search("ACCEPT #1");
    List<String> accepts = texts("#pane td");
    assertThat(accepts).isNotEmpty().allMatch(each -> each.matches(".*ACCEPT.* #1 b0\\.1"));

    page.search(accepts.getLast().replaceFirst(".*s  ", ""));
    assertThat(texts("#pane td")).contains(accepts.getLast());

    page.search("slot 1");
    assertThat(texts("#pane td")).startsWith("slot 1").containsAll(accepts);
    assertThat(texts("#pane td")).noneMatch(each -> each.matches(".*(#|slot )1\\d.*"));
  }

  @Test
  void aSlotLeadsToEachOfItsRequestsAndBack() throws IOException {
    Path run =
        run(
            "batched",
            "wan-three-kv --set paxos.batch=8 --set paxos.in-flight=1 --workload kv:clients=16,reads=0 --duration 20ms");
    JsonObject batch =
        events(run, "receive").stream()
            .filter(each -> each.text("text").equals("ACCEPT"))
            .filter(each -> each.has("request") && each.text("request").contains(", "))
            .findFirst()
            .orElseThrow();
    Browser page = open(run);

    page.search("slot " + batch.number("slot"));
    tab("Details");
    assertThat(texts("#pane [data-ref^=request]"))
        .map(each -> each.replaceFirst("^(\\S+ \\d+) .*", "$1"))
        .containsExactly(batch.text("request").split(", "));

    page.click("#pane div:last-child > [data-ref^=request]");
    assertThat(page.text("#pane")).contains("Slot" + batch.number("slot") + ",", "ACCEPT");
  }

  @Test
  void aSlotsOwnMessagesComeBeforeHeartbeatsAndAllCanBeOpened() throws IOException {
    Path run =
        run("idle", "wan-three-kv --workload kv:clients=1,reads=0,think=1s --duration 1500ms");
    long slot =
        events(run, "receive").stream()
            .filter(each -> each.text("text").equals("TRUST") && each.number("time") > 500_000_000)
            .findFirst()
            .orElseThrow()
            .number("slot");
    long named =
        timeline(run).stream()
            .filter(each -> !each.text("kind").equals("send"))
            .filter(each -> each.has("slot") && each.number("slot") == slot)
            .count();
    Browser page = open(run);

    page.search("slot " + slot);
    tab("Details");

    assertThat(page.text("#pane section")).contains("ACCEPT", "LEARN").doesNotContain("TRUST");
    assertThat(texts("#pane [data-ref^=event]")).hasSizeLessThan((int) named);
    while (!texts("#pane .more:not([hidden])").isEmpty()) {
      page.click("#pane .more:not([hidden])");
    }
    assertThat(texts("#pane [data-ref^=event]")).hasSize((int) named);
  }

  @Test
  void eachGroupHasItsOwnVotes() {
    Browser page = open(run("two", "two-groups --duration 50ms"));

    page.search("slot 3");
    tab("Details");

    List<String> groups = texts("#pane section");
    assertThat(groups).hasSize(2);
    assertThat(groups.get(0)).startsWith("Group 1").contains("0.1S1, S2, S3chosen");
    assertThat(groups.get(0)).doesNotContain("group 2", "b0.3");
    assertThat(groups.get(1)).startsWith("Group 2").contains("0.3S3, S4, S5chosen");
    assertThat(groups.get(1)).doesNotContain("group 1", "b0.1");
  }

  @Test
  void theLegendHasEveryTypeOfMessageAtEveryWidth() {
    Browser page = open(leader);

    assertThat(page.text(".legend")).contains("ACCEPT", "PREPARE", "PROMISE", "TRUST", "REPLY");
    Legibility.assertOf(page);
  }

  @Test
  void escapeEndsASearch() {
    Browser page = open(leader);
    page.search("ACCEPT");

    page.press("/");
    page.press("Escape");

    assertThat(page.text("#pane")).doesNotContain("matches");
    assertThat(tab("Search")).startsWith("Type a text");
  }

  @Test
  void theBrowsersBackReturnsToTheViewBefore() {
    Browser page = open(leader);
    String cursor = page.figure("cursor");
    page.search("slot 3");

    page.evaluate("history.back()");
    Patience.until("the page did not go back", () -> page.figure("focus").isEmpty());
    assertThat(page.figure("cursor")).isEqualTo(cursor);

    page.evaluate("history.forward()");
    Patience.until("the page did not go on", () -> page.figure("focus").equals("slot:3"));
  }

  @Test
  void theSweepsPageCanBeReadInANarrowWindow() throws IOException {
    String options =
        "sweep examples/experiments/pod.yaml --vary clients=1,4 --vary links.latency=100us,1ms"
            + " --seeds 1 --duration 30ms --interval 5ms --out %s --faults %s"
                .formatted(temp.resolve("sweep"), faults("{at: 10ms, pause: T3, for: 10ms}"));
    Invocation sweep = Invocation.of((Object[]) options.split(" "));

    browser().load(temp.resolve("sweep/index.html").toUri().toString());

    assertThat(texts("tr")).as(sweep.err()).hasSize(13);
    assertThat(texts("dd"))
        .containsExactlyElementsOf(
            SweepTables.read(temp.resolve("sweep/points.csv")).stream()
                .map(row -> row.get("command"))
                .toList());
    Legibility.assertOf(browser());
  }
}
