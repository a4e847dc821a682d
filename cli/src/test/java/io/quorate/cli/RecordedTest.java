package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is recorded fails a test when it is out of date, and one switch updates it. */
final class RecordedTest {
  private static final String REWRITE = "quorate.rewrite";

  private final Properties before = (Properties) System.getProperties().clone();

  @TempDir private Path folder;

  @BeforeEach
  void compare() {
    System.setProperty(REWRITE, "false");
  }

  @AfterEach
  void restore() {
    System.getProperties().compute(REWRITE, (key, _) -> before.get(key));
  }

  private Path page(String text) throws IOException {
    return Files.writeString(folder.resolve("page.md"), text);
  }

  @Test
  void aDifferenceNamesItsLineAndTheCommandAndChangesNothing() throws IOException {
    Path page = page("a 1\nb 2\n");

    assertThatThrownBy(() -> Recorded.line(page, "b ", "3"))
        .hasMessageContainingAll("page.md", "line 2", "b 2", "b 3", "run ./test --rewrite");
    assertThatThrownBy(() -> Recorded.file(page, "a 1\nb 2\n\n")).hasMessageContaining("--rewrite");
    assertThat(page).hasContent("a 1\nb 2\n");
  }

  @Test
  void aRewriteReplacesOnlyItsPart() throws IOException {
    Path page = page("a 1\nb 2222\nc 3\n");
    System.setProperty(REWRITE, "true");

    Recorded.line(page, "b ", "$1");

    assertThat(Files.readString(page)).isEqualTo("a 1\nb $1\nc 3\n");
  }

  @Test
  void aRewriteLeavesACurrentFileUntouched() throws IOException {
    Path page = Files.setLastModifiedTime(page("a 1\n"), FileTime.fromMillis(0));
    System.setProperty(REWRITE, "true");

    Recorded.file(page, "a 1\n");

    assertThat(Files.getLastModifiedTime(page).toMillis()).isZero();
  }

  @Test
  void aPartThatIsMissingFailsEvenARewrite() throws IOException {
    Path page = page("a 1\n");
    System.setProperty(REWRITE, "true");

    assertThatThrownBy(() -> Recorded.line(page, "b ", "2")).hasMessageContaining("has nothing");
  }

  /** A slash ends a line. */
  @ParameterizedTest
  @CsvSource({
    "b 2/, a 1/b 2/c 3/, b 2/",
    "a …/…/d 4/, a 1 s/b 2/c 3/d 4/, a …/…/d 4/",
    "seed is 1/, a/the seed is 12/c/, the seed is 12/",
    "at … ann books 3/at … bob books 2/, at 1 s bob books 2/at 2 s ann books 1/, at … bob books 2/at … ann books 1/",
    "… 2 won/, took 5 s; 3 won/, … 3 won/",
    "first one/last one/, first one/new/last one/, first one/new/last one/",
    "this is first/this is last/, this is first/a b c d/e f g h/this is last/, this is first/…/this is last/",
    "first one/old/last one/, first one/last one/, first one/last one/",
    "it begins … and ends/, it begins here/ and ends/, it begins …/ and ends/"
  })
  void aQuotationFollowsTheOutputAndKeepsItsGaps(String quoted, String output, String updated)
      throws IOException {
    Path page = page("<" + quoted.replace('/', '\n') + ">");
    System.setProperty(REWRITE, "true");

    Recorded.quotations(page, "(?s)<(.*)>", _ -> output.replace('/', '\n'));

    assertThat(Files.readString(page).replace('\n', '/')).isEqualTo("<" + updated + ">");
    compare();
    Recorded.quotations(page, "(?s)<(.*)>", _ -> output.replace('/', '\n'));
  }

  @Test
  void everyTestThatRecordsHasTheTagThatARewriteSelects() throws IOException {
    List<Path> recording = new ArrayList<>();
    for (Path module : ModulesTest.modules().values()) {
      try (Stream<Path> files = Files.walk(module.resolve("src"))) {
        for (Path file : files.filter(RecordedTest::isAnotherTest).toList()) {
          if (Files.readString(file).contains("import " + Recorded.class.getName() + ";")) {
            recording.add(file);
          }
        }
      }
    }

    assertThat(recording)
        .isNotEmpty()
        .allSatisfy(file -> assertThat(file).content().contains("@Tag(\"recorded\")"));
  }

  private static boolean isAnotherTest(Path file) {
    return file.toString().matches(".*/src/test/java/.*\\.java")
        && !file.endsWith("RecordedTest.java");
  }
}
