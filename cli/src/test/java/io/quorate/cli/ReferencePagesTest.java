package io.quorate.cli;

import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
  void theReplicaHostIsTheOneThatIsTested() throws IOException {
    Path sources = Invocation.ROOT.resolve("paxos-core/src/test/java/io/quorate/host");
    StringBuilder page =
        new StringBuilder(
            """
            # A complete replica host

            This program [hosts three replicas](../internals/host-a-replica.md), which hand out each number once, even if a member stops.
            The page is generated from its sources in `%s`, which also have the imports.
            """
                .formatted(Invocation.ROOT.relativize(sources)));
    for (String type :
        List.of("Tickets", "ReplicaHost", "RecordFile", "ThreeReplicas", "Packets")) {
      String source = Files.readString(sources.resolve(type + ".java"));
      page.append(
          "\n## %s\n\n```java\n%s```\n".formatted(type, source.substring(source.indexOf("/**"))));
    }
    assertCurrent("replica-host.md", page.toString());
  }

  private static void assertCurrent(String name, String text) {
    Recorded.file(Invocation.ROOT.resolve("docs/reference").resolve(name), text);
  }
}
