package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripts that need no Linux use nothing that macOS's bash 3.2 or its BSD tools lack. */
final class PortableScriptsTest {

  private static final Pattern NEWER_BASH =
      Pattern.compile(
          "\\b(mapfile|readarray|coproc|wait -n|(declare|local) -[Agn])\\b"
              + "|\\$\\{[^}]*(@Q|,,|\\^\\^)}|\\[-1]|&>>|\\|&|;;&|\\[\\[ -v ");

  private static final Pattern GNU_TOOLS =
      Pattern.compile(
          "\\b(readlink -f|realpath|stat -c|sed -i|grep -P|xargs -[rd]|touch( -h)? -d)\\b"
              + "|--sort=|\\bfind .* -printf|\\bsed .*\\\\[SsWw+?|]");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "quorate",
        "test",
        "tools/etcd/etcd",
        "benchmarks/run",
        "build/api",
        "build/clock-library",
        "build/format",
        "build/install",
        "build/jdk",
        "build/lint",
        "build/lint-java",
        "build/modules",
        "build/mvn",
        "build/outdated",
        "build/package",
        "build/pictures",
        "build/site",
        "build/test-build",
        "build/test-needs",
        "build/test-only"
      })
  void aScriptNeedsNeitherANewerBashNorGnuTools(String script) throws IOException {
    assertThat(Files.readAllLines(Invocation.ROOT.resolve(script)))
        .filteredOn(line -> !line.strip().startsWith("#"))
        .noneMatch(NEWER_BASH.asPredicate().or(GNU_TOOLS.asPredicate()));
  }
}
