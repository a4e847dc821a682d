package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is wrong is reported while it lasts, and nothing else is. */
final class ProblemsTest {

  private static final String THIRD_IS_DOWN =
      "node 3 is not responding, and one more failure would stop the group";

  private final VirtualCluster cluster = new VirtualCluster();

  @BeforeEach
  void found() {
    cluster.found();
  }

  private List<String> problems(Integer... ids) {
    return Stream.of(ids).flatMap(id -> cluster.group(id).status().problem().stream()).toList();
  }

  @Test
  void anIdleGroupAndAQuickRestartAreNotReported() {
    cluster.run(Duration.ofSeconds(10));
    assertThat(problems(1, 2, 3)).isEmpty();

    cluster.crash(3);
    cluster.run(Duration.ofSeconds(4));
    assertThat(problems(1, 2)).isEmpty();
  }

  @Test
  void aMemberThatIsDownIsReportedUntilItReturns() {
    cluster.crash(3);
    cluster.run(Duration.ofSeconds(12));

    assertThat(problems(1, 2)).containsExactly(THIRD_IS_DOWN, THIRD_IS_DOWN);
    assertThat(cluster.propose(2, "a")).isEqualTo("1");
    cluster.start(3);
    cluster.runUntil(() -> problems(1, 2, 3).isEmpty());
  }

  @Test
  void aMemberThatIsDownHidesNoWorseProblem() {
    cluster.crash(3);
    cluster.runUntil(() -> !problems(2).isEmpty());
    cluster.crash(1);
    cluster.run(Duration.ofSeconds(10));

    assertThat(problems(2)).singleElement().asString().contains("nodes [1, 3] are not connected");
  }

  @Test
  void theLeaderReportsAMemberThatHasStoppedOnAConnectedNode() {
    cluster.disk(3).fill(true);
    cluster.propose(1, "a");
    cluster.run(Duration.ofSeconds(10));

    assertThat(problems(1)).containsExactly(THIRD_IS_DOWN);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void aHungDiskIsReportedWhileTheOthersGoOn(int id) {
    cluster.hangDisk(id);

    assertThat(cluster.propose(2, "a")).isEqualTo("1");
    assertThat(cluster.failure(RuntimeException.class, cluster.submit(id, "b")))
        .hasMessageContaining("the disk is not responding");
    assertThat(problems(id)).singleElement().asString().startsWith("the disk is not responding");
    cluster.resumeDisks();
    cluster.runUntil(() -> problems(1, 2, 3).isEmpty());
    assertThat(cluster.read(id)).startsWith("a");
  }
}
