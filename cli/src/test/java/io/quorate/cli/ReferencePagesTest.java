package io.quorate.cli;

import io.quorate.fabric.report.Label;
import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generated pages are current. */
@Tag("recorded")
@Tag("slow")
final class ReferencePagesTest {

  @Test
  void theCommandsAreThoseOfTheHelp() throws IOException {
    assertCurrent("commands.md", CommandsPage.text());
  }

  @Test
  void theKeysAreThoseOfTheReaders() throws IOException, ReflectiveOperationException {
    assertCurrent("keys.md", KeysPage.text());
  }

  @Test
  void theLinesOfASummaryAreThoseOfTheLabels() {
    StringBuilder page =
        new StringBuilder(
            """
            # The lines of a summary

            A run prints only the lines that apply to it. `VIOLATION` and `APP FAILED` mean that it has failed. The page is generated from the class `Label`.
            """);
    for (Label.Part part : Label.Part.values()) {
      page.append("\n## %s\n\n| line | meaning |\n| --- | --- |\n".formatted(part.title()));
      Stream.of(Label.values())
          .filter(each -> each.part() == part)
          .forEach(each -> page.append("| `%s` | %s |\n".formatted(each.word(), each.meaning())));
    }
    assertCurrent("summary.md", page.toString());
  }

  @Test
  void theReplicaHostIsTheOneThatIsTested() throws IOException {
    Path sources = Invocation.ROOT.resolve("paxos-core/src/test/java/io/quorate/host");
    StringBuilder page =
        new StringBuilder(
            """
            # A complete replica host

            This program [hosts three replicas](../built-on/core.md), which hand out each number once, even if a member stops.
            The page is generated from its sources in `%s`. Save each block under the name of its class.
            """
                .formatted(Invocation.ROOT.relativize(sources)));
    for (String type :
        List.of("Tickets", "ReplicaHost", "RecordFile", "ThreeReplicas", "Packets")) {
      String source = Files.readString(sources.resolve(type + ".java"));
      page.append(
          "\n## %s\n\n```java\n%s```\n"
              .formatted(type, source.substring(source.indexOf("import "))));
    }
    assertCurrent("replica-host.md", page.toString());
  }

  private static void assertCurrent(String name, String text) {
    Recorded.file(Invocation.ROOT.resolve("docs/reference").resolve(name), text);
  }
}
