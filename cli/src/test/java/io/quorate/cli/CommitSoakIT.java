package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Soaks every shipped fabric on seeds that are new with each commit, and the same for all who test
 * it.
 */
@Tag("long")
@Tag("real")
final class CommitSoakIT {
  private static final int SEEDS = 24;

  static List<String> fabrics() throws IOException {
    try (Stream<Path> files = Files.list(Invocation.ROOT.resolve("fabrics"))) {
      return files
          .filter(Files::isRegularFile)
          .map(it -> it.getFileName().toString())
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("fabrics")
  void noSeedFindsAnything(String fabric, @TempDir Path temp)
      throws IOException, InterruptedException {
    Invocation commit = Invocation.of(Invocation.ROOT, List.of("sh", "-c", "git rev-parse HEAD"));
    assumeTrue(commit.exitCode() == 0, "the seeds come from the commit, and git knows none here");
    long first = Long.parseLong(commit.out().substring(0, 7), 16) * SEEDS;
    String seeds = first + ".." + (first + SEEDS - 1);
    String launcher = Invocation.ROOT.resolve("quorate").toString();

    Invocation soak =
        Invocation.of(temp, List.of(launcher, "soak", "fabrics/" + fabric, "--seeds", seeds));

    assertThat(soak.exitCode()).as(soak.out() + soak.err()).isZero();
    assertThat(soak.field("verdicts")).isEqualTo(SEEDS + " fine, 0 violations, 0 unknown");
  }
}
