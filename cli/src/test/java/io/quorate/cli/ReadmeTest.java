package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the README quotes is true. {@link ReadmeIT} runs its commands. */
final class ReadmeTest {
  private static final Path README = Invocation.ROOT.resolve("README.md");

  /** The demo is this run. */
  @Test
  @Tag("slow")
  @Tag("recorded")
  void theDemoPrintsWhatIsShown() {
    Invocation demo = Invocation.of("run", "wan-three", "--faults", "rough-weather", "--no-out");

    assertThat(demo.exitCode()).as(demo.err()).isZero();
    Recorded.quotations(README, "(?ms)^```text\n(.*?)^```", _ -> demo.out());
  }

  @ParameterizedTest
  @CsvSource({
    "java, libraries/testkit/src/test/java/io/quorate/testkit/example/CounterTest.java",
    "yaml, faults/fail-over.yaml"
  })
  void anExampleIsATestedFile(String language, String file) throws IOException {
    String shown =
        Files.readString(README).replaceFirst("(?s).*```" + language + "\n(.*?)```.*", "$1");

    assertThat(Invocation.ROOT.resolve(file)).content().endsWith("\n\n" + shown);
  }
}
