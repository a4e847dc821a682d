package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.scenario.ProgramVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MergeVerbTest {

  private static final String FABRIC = "wan-three-kv";

  @TempDir private Path temp = Path.of("");

  /** A report without what depends on the machine's clock. */
  static String timeless(String report) {
    return report.replaceAll(" in [\\d.]+ s, .*", "");
  }

  private static Invocation soak(String fabric, String seeds, Object... options) {
    List<Object> words =
        new ArrayList<>(List.of("soak", fabric, "--seeds", seeds, "--duration", "400ms"));
    words.addAll(List.of(options));
    return Invocation.of(words.toArray());
  }

  private Path saved(String name, Invocation soak) throws IOException {
    return Files.writeString(temp.resolve(name), soak.out());
  }

  @Tag("long")
  @Test
  void rangesMergeIntoTheReportOfOneCampaignForEachFabric() throws IOException {
    String fabrics = "fabrics/wan-three-kv*.yaml";
    Path low = saved("low", soak(fabrics, "0..1", "--json"));
    Path high = saved("high", soak(fabrics, "2..3", "--json"));

    Invocation merged = Invocation.of("merge", high, low);

    assertThat(merged.exitCode()).as(merged.err()).isZero();
    assertThat(timeless(merged.out()))
        .contains("fabrics/wan-three-kv-leases.yaml")
        .isEqualTo(timeless(soak(fabrics, "0..3").out()));
    Path again = saved("again", Invocation.of("merge", low, high, "--json"));
    assertThat(Invocation.of("merge", again).out()).isEqualTo(merged.out());
  }

  @Tag("long")
  @Test
  void theLowestFailureEndsTheMergedReport() throws IOException {
    Path faults =
        Files.writeString(
            temp.resolve("deaf.yaml"),
            "faults: [{at: 100ms, duplication: {link: h1-S1, probability: 50%}, for: 100ms}]");
    Path low = saved("low", soak("wan-three", "3..4", "--json", "--faults", faults));
    Path high = saved("high", soak("wan-three", "5..6", "--json", "--faults", faults));

    Invocation merged = Invocation.of("merge", high, low);

    assertThat(merged.exitCode()).isEqualTo(ExitCode.VIOLATION);
    assertThat(timeless(merged.out()))
        .isEqualTo(timeless(soak("wan-three", "3..6", "--faults", faults).out()));
  }

  @Tag("long")
  @Test
  void gapsOverlapsAndDifferencesAreNamed() throws IOException {
    Invocation first = soak(FABRIC, "0..1", "--json");
    Path low = saved("low", first);

    Invocation gap = Invocation.of("merge", low, saved("far", soak(FABRIC, "5", "--json")));
    assertThat(gap.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(gap.field("missing")).isEqualTo("seeds 2..4");
    assertThat(gap.field("seeds")).startsWith("3 of 0..5");

    Invocation cut =
        Invocation.of("merge", low, saved("cut", soak(FABRIC, "2..9", "--json", "--for", "0s")));
    assertThat(cut.exitCode()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(cut.field("missing")).isEqualTo("seeds 2..9");

    String next = soak(FABRIC, "2", "--json").out();
    assertRefused(low, soak(FABRIC, "1..2", "--json").out(), "seeds 1..1 are also in " + low);
    assertRefused(
        low,
        soak(FABRIC, "2", "--json", "--as-written").out(),
        "was run with options '--duration 400ms', but");
    assertRefused(
        low, next.replaceFirst("(\"version\" : \")", "$1other"), "was run with version other");
    assertRefused(
        low,
        next.replaceFirst("(\"inputs\" : \")", "$1other"),
        "fabric and faults of digest other");
    assertRefused(low, next.replaceFirst("(\"format\" : )1", "$12"), "has unknown format 2");
    assertRefused(low, next.replace("\"part\"", "\"other\""), "is not a campaign's report");
    assertRefused(low, next.substring(0, next.length() / 2), "is not a campaign's report");
    assertRefused(low, "", "is not a campaign's report");
  }

  private void assertRefused(Path good, String other, String reason) throws IOException {
    Invocation merge =
        Invocation.of("merge", good, Files.writeString(temp.resolve("other"), other));

    assertThat(merge.exitCode()).as(merge.err()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(merge.err()).hasLineCount(1).contains(reason);
  }

  /** The version of a run leaves out the store, the controller and the checkers. */
  @Test
  void theVersionOfAReportCoversTheCommandsWholeJar() {
    assertThat(soak(FABRIC, "0", "--json", "--for", "0s").out())
        .contains(ProgramVersion.ofJarWith(Main.class))
        .doesNotContain(ProgramVersion.ofJarWith(Budget.class));
  }

  @Test
  void aStoredReportOfFormatOneIsRead() {
    Invocation merge =
        Invocation.of(
            "merge", Invocation.ROOT.resolve("cli/src/test/resources/campaign-format-1.json"));

    assertThat(merge.field("verdicts")).isEqualTo("2 fine, 0 violations, 0 unknown");
  }

  @Test
  void aPatternThatMatchesNothingIsRefused() {
    assertThat(soak("fabrics/none*.yaml", "0").err()).hasLineCount(1).contains("matches no file");
  }
}
