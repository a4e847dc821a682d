package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.Engine;
import io.quorate.check.command.HistoryCheck;
import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/test/checkers.md shows what the command prints, and names all that can be asked for. */
final class CheckersPageTest {

  private static final Path PAGE = Invocation.ROOT.resolve("docs/test/checkers.md");
  private static final Pattern TRANSCRIPT =
      Pattern.compile("(?m)^ {4}\\$ \\./quorate (.*)\n((?: {4}[^$\n].*\n)+)");
  private static final int TRANSCRIPTS_MIN = 3;

  @TempDir private Path temp = Path.of("");

  @Tag("long")
  @Tag("real")
  @Test
  @Tag("recorded")
  void everyTranscriptIsWhatTheCommandPrints() throws IOException, InterruptedException {
    Map<String, String> printed = new HashMap<>();
    for (MatchResult transcript : TRANSCRIPT.matcher(page()).results().toList()) {
      Invocation call =
          Invocation.inFreshJvm(
              Invocation.ROOT,
              List.of("-Dstdout.encoding=UTF-8", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"),
              words(transcript.group(1)));

      assertThat(call.exitCode()).as(call.err()).isIn(ExitCode.FINE, ExitCode.VIOLATION);
      printed.put(transcript.group(1), call.out().indent(4));
    }

    assertThat(printed).hasSizeGreaterThanOrEqualTo(TRANSCRIPTS_MIN);
    Recorded.quotations(
        PAGE, TRANSCRIPT.pattern(), each -> Objects.requireNonNull(printed.get(each.group(1))));
  }

  @Test
  void everyNameThatCanBeAskedForIsThere() throws IOException {
    String page = page();

    for (String model : HistoryCheck.names()) {
      assertThat(page).contains("`" + model + "`");
    }
    for (Engine engine : Engine.values()) {
      String word = engine.name().toLowerCase(Locale.ROOT);
      assertThat(page).containsPattern("`(--engine )?" + word + "`");
    }
  }

  private static String page() throws IOException {
    return Files.readString(PAGE);
  }

  private Object[] words(String command) {
    return List.of(command.split(" ", -1)).stream()
        .map(word -> word.startsWith("/tmp/") ? temp.resolve("page.html") : word)
        .toArray();
  }
}
