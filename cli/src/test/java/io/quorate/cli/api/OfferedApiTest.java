package io.quorate.cli.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** This checkout keeps the promise of docs/guarantees/releases.md. */
@Tag("slow")
final class OfferedApiTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));

  @Test
  void everythingReleasedHoldsAndEveryAdditionIsListed() throws IOException {
    Promise promise = new Promise(ROOT);

    assertThat(promise.violations())
        .as("what breaks the promise of docs/guarantees/releases.md")
        .isEmpty();
    assertThat(promise.outdated()).isEmpty();
  }

  @Test
  void everyReleaseHasItsList() throws IOException {
    String checksums = Files.readString(ROOT.resolve("build/signatures/released.sha256"));

    assertThat(
            Pattern.compile("\\b\\p{XDigit}{7,8}\\b")
                .matcher(Files.readString(ROOT.resolve("docs/guarantees/releases.md")))
                .results()
                .map(MatchResult::group))
        .isNotEmpty()
        .allSatisfy(commit -> assertThat(checksums).contains("  " + commit + ".txt"));
  }
}
