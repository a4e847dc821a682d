package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page about the test kit shows code that runs in every build. */
class TestkitPageTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));

  @Test
  void thePageOnRealServersShowsItsExample() throws IOException {
    String source =
        Files.readString(
            ROOT.resolve(
                "libraries/testkit/src/test/java/io/quorate/testkit/example/RedisCounterTest.java"));

    assertThat(Files.readString(ROOT.resolve("docs/test/servers.md")))
        .contains(source.substring(source.indexOf("  static final Server")) + "```");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Tickets",
        "TicketsTest",
        "ExpiringLock",
        "ExpiringLockTest",
        "Sum",
        "Stock",
        "StockTest"
      })
  void thePageShowsThisCode(String type) throws IOException {
    String source =
        Files.readString(
            ROOT.resolve(
                "libraries/testkit/src/test/java/io/quorate/testkit/example/%s.java"
                    .formatted(type)));

    assertThat(Files.readString(ROOT.resolve("docs/test/testkit.md")))
        .contains("```java\n" + source.substring(source.indexOf("import ")) + "```");
  }
}
