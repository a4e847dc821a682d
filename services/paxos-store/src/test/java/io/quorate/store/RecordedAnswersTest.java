package io.quorate.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plays answers that were recorded from etcd 3.6, if they are beside the checkout. */
@Tag("long")
@Timeout(600)
@Tag("real")
final class RecordedAnswersTest {

  private static final Path CASES =
      Path.of(System.getProperty("quorate.root", "../..")).resolve("../shared/etcd-cases");

  /** The player mostly waits, so both play at once. */
  @Test
  void oneMemberAndAFollowerOfThreeAnswerAsEtcd(@TempDir Path folder) throws Exception {
    assumeTrue(Files.isDirectory(CASES), "no recorded answers of etcd at " + CASES);
    int cases = Files.readAllLines(CASES.resolve("cases.jsonl")).size();

    try (Store alone = Store.open(StoreConfig.temporary());
        LocalCluster cluster = new LocalCluster(folder)) {
      Process first = play(alone);
      Process second = play(cluster.member(cluster.leader() % 3 + 1));

      String allRight = "right %d of %d\n".formatted(cases, cases);
      assertThat(new String(first.getInputStream().readAllBytes(), UTF_8)).isEqualTo(allRight);
      assertThat(new String(second.getInputStream().readAllBytes(), UTF_8)).isEqualTo(allRight);
    }
  }

  private static Process play(Store store) throws IOException {
    return new ProcessBuilder("python3", "play", store.endpoint(), "cases.jsonl")
        .directory(CASES.toFile())
        .redirectErrorStream(true)
        .start();
  }
}
