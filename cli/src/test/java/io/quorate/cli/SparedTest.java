package io.quorate.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.scenario.Spared;
import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual, {@link Spared} and the code that draws faults agree on what is left out. */
final class SparedTest {

  private static final Pattern USE = Pattern.compile("Spared\\.(\\w+)\\s*\\.(?:when|beyond)\\(");

  @Test
  @Tag("recorded")
  void theManualListsEveryConstant() {
    Recorded.parts(
        Invocation.ROOT.resolve("docs/internals/extending.md"),
        "\\| not drawn \\| why \\|\n.*\n((?:\\|.*\n)*)",
        _ ->
            Stream.of(Spared.values())
                .map(each -> "| %s | %s |\n".formatted(each.what(), each.why()))
                .collect(joining()));
  }

  @Test
  void someDrawRefersToEveryConstant() throws IOException {
    Set<Spared> unused = EnumSet.allOf(Spared.class);
    for (String module :
        List.of(
            "libraries/fabric-model", "fabric-sim", "ovs-bridge", "services/operations", "cli")) {
      try (Stream<Path> files = Files.walk(Invocation.ROOT.resolve(module + "/src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          USE.matcher(Files.readString(file))
              .results()
              .forEach(use -> unused.remove(Spared.valueOf(use.group(1))));
        }
      }
    }

    assertThat(unused).isEmpty();
  }
}
