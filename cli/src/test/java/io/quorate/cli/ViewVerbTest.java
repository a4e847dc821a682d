package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The verb and its errors. What the page shows is tested in a browser, in the test kit. */
final class ViewVerbTest {

  private static final String HISTORY =
      """
      {:process 0, :type :invoke, :f :request, :value "lock", :time 1}
      {:process 0, :type :ok, :f :request, :value "busy", :time 2}
      """;

  /** A verdict.json of format 1, as a run wrote it. */
  private static final String VERDICT =
      """
      {"format":1,"findings":{"verdict":"invalid","explanation":"not linearizable","orders":\
      [{"key":"","operations":[],"states":["free"]}],"blocked":[{"operation":0,"refused":true,\
      "why":"it is free"}],"window":[],"involved":[0],"anomalies":[]}}
      """;

  @TempDir private static Path shared = Path.of("");
  @TempDir private Path temp = Path.of("");
  private static Path run = Path.of("");

  @BeforeAll
  static void record() {
    run = shared.resolve("run");
    Invocation.of(
        "run", "fabrics/wan-three.yaml", "--faults", "none", "--duration", "20ms", "--out", run);
  }

  @Test
  void thePageIsOneFileThatNamesNoOtherAndCreditsItsLibrary() throws IOException {
    Path page = temp.resolve("page.html");

    Invocation view = Invocation.of("view", run, "--out", page);

    assertThat(view.exitCode()).as(view.err()).isZero();
    assertThat(view.out()).isEqualTo("wrote " + page + "\n");
    assertThat(run.resolve("view.html")).doesNotExist();
    assertThat(Files.readString(page))
        .contains("<title>run</title>", "default-src 'none'", "Mike Bostock", "Permission to use")
        .doesNotContainPattern("(src|href)=\"?(https?:|//)");
  }

  @Test
  void onlyAFormerPageIsReplaced() throws IOException {
    Path mine = Files.writeString(temp.resolve("index.html"), "<!DOCTYPE html>");
    Path page = temp.resolve("page.html");

    assertThat(refusal(run, mine)).contains("exists and is not a page");
    assertThat(Invocation.of("check", run, "--html", mine).exitCode())
        .isEqualTo(ExitCode.BAD_INPUT);
    assertThat(mine).hasContent("<!DOCTYPE html>");
    assertThat(Invocation.of("check", run, "--html", page).exitCode()).isZero();
    assertThat(Invocation.of("view", run, "--out", page).exitCode()).isZero();
  }

  @Test
  void badPathsAreNamed() {
    Path page = temp.resolve("page.html");

    assertThat(refusal(temp, page)).contains(temp + ": is not a run directory");
    assertThat(refusal(temp.resolve("none"), page)).contains("none: no such directory");
    assertThat(refusal(run, temp.resolve("none/page.html"))).contains("cannot be written");
    assertThat(temp).isEmptyDirectory();
  }

  @Test
  void aStoredVerdictOpensAndAFailedRunIsNoError() throws IOException {
    Files.writeString(temp.resolve("history.edn"), HISTORY);
    Files.writeString(temp.resolve("verdict.json"), VERDICT);

    Invocation view = Invocation.of("view", temp, "--out", temp.resolve("page.html"));

    assertThat(view.exitCode()).as(view.err()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "format":1     | "format":2     | has unknown format 2
          "involved":[0] | "involved":[1] | names operations that the history does not have
          "operation":0  | "operation":7  | names operations that the history does not have
          "window":[],   | ''             | invalid Findings
          """)
  void aDamagedVerdictIsNamed(String part, String damaged, String message) throws IOException {
    Files.writeString(temp.resolve("history.edn"), HISTORY);
    Files.writeString(temp.resolve("verdict.json"), VERDICT.replace(part, damaged));

    assertThat(refusal(temp, temp.resolve("page.html"))).contains("verdict.json: " + message);
  }

  @Test
  void aBrowserIsStartedOnlyWhereThereIsOne() {
    assertThat(ViewVerb.opener(Map.of(), "Linux")).isNull();
    assertThat(ViewVerb.opener(Map.of("DISPLAY", ":0"), "Linux")).isEqualTo("xdg-open");
    assertThat(ViewVerb.opener(Map.of(), "Mac OS X")).isEqualTo("open");
    assertThat(ViewVerb.opener(Map.of("BROWSER", "firefox"), "Linux")).isEqualTo("firefox");
  }

  private static String refusal(Path directory, Path page) {
    Invocation view = Invocation.of("view", directory, "--out", page);
    assertThat(view.exitCode()).as(view.err()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(view.err()).hasLineCount(1);
    return view.err();
  }
}
