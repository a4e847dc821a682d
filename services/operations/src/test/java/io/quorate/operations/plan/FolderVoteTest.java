package io.quorate.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.plan.FolderVote.File;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class FolderVoteTest {
  private static final File TABLE = new File("table", 100, 1);

  enum Damage {
    TRUNCATED,
    ALTERED,
    MISSING,
    EXTRA,
    EMPTY_FOLDER;

    void hit(List<File> files) {
      switch (this) {
        case TRUNCATED -> files.set(0, new File("table", 0, 0));
        case ALTERED -> files.set(0, new File("table", 100, 2));
        case MISSING -> files.remove(TABLE);
        case EXTRA -> files.add(new File("stray", 5, 5));
        case EMPTY_FOLDER -> files.clear();
      }
    }
  }

  private final SequencedMap<String, List<File>> folders = new LinkedHashMap<>();

  private List<File> filesOf(String host) {
    return Objects.requireNonNull(folders.get(host));
  }

  private void hosts(int count) {
    folders.clear();
    for (int i = 1; i <= count; i++) {
      folders.put("h" + i, new ArrayList<>(List.of(TABLE, new File("index", 7, 7))));
    }
  }

  /** As one file of PostgreSQL does. */
  private void addFileThatDiffersOnAllHosts() {
    folders.forEach((host, files) -> files.add(new File("cache", 64, host.hashCode())));
  }

  private void addFileNamedAfterItsHost() {
    folders.forEach((host, files) -> files.add(new File(host + ".log", 9, 9)));
  }

  private void assertAllAreFitBut(String... damaged) {
    FolderVote vote = FolderVote.of(folders);
    assertThat(vote.contradicted()).containsOnlyKeys(damaged);
    assertThat(vote.fit()).hasSize(folders.size() - damaged.length);
    assertThat(vote.doubt()).isEmpty();
  }

  @Test
  void healthyHostsAreAllFitInTheirOrder() {
    hosts(3);
    addFileThatDiffersOnAllHosts();
    addFileNamedAfterItsHost();

    assertAllAreFitBut();
    assertThat(FolderVote.of(folders).fit()).containsExactly("h1", "h2", "h3");
  }

  @ParameterizedTest
  @EnumSource
  void anyDamagedHostIsLeftOut(Damage damage) {
    List<Runnable> habits =
        List.of(() -> {}, this::addFileThatDiffersOnAllHosts, this::addFileNamedAfterItsHost);
    for (int count = 3; count <= 5; count++) {
      for (int host = 1; host <= count; host++) {
        for (Runnable habit : habits) {
          hosts(count);
          habit.run();
          damage.hit(filesOf("h" + host));

          assertAllAreFitBut("h" + host);
        }
      }
    }
  }

  @Test
  void aFileThatDiffersOnAllHostsIsComparedByItsSize() {
    hosts(3);
    addFileThatDiffersOnAllHosts();
    filesOf("h1").set(2, new File("cache", 10, 0));

    assertAllAreFitBut("h1");
  }

  @Test
  void anEmptiedFileIsFoundAlsoIfAllSizesDiffer() {
    hosts(3);
    filesOf("h2").set(0, new File("table", 101, 2));
    Damage.TRUNCATED.hit(filesOf("h1"));

    assertAllAreFitBut("h1");
  }

  @Test
  void twoHostsWithDifferentDamagedFilesLeaveTheThird() {
    hosts(3);
    Damage.ALTERED.hit(filesOf("h1"));
    filesOf("h2").removeLast();

    assertAllAreFitBut("h1", "h2");
    assertThat(FolderVote.of(folders).contradicted().values())
        .containsExactly("h1 has another version of table", "h2 lacks index");
  }

  @Test
  void ifAllHostsAreDamagedTheLeastDamagedIsDoubted() {
    hosts(3);
    Damage.ALTERED.hit(filesOf("h1"));
    filesOf("h2").removeLast();
    Damage.EXTRA.hit(filesOf("h3"));

    assertThat(FolderVote.of(folders).fit()).containsExactly("h3");
    assertThat(FolderVote.of(folders).doubt().orElseThrow()).contains("contradicts every host");
  }

  @ParameterizedTest
  @EnumSource
  void twoHostsThatDifferAreBothDoubted(Damage damage) {
    hosts(2);
    assertAllAreFitBut();

    damage.hit(filesOf("h1"));

    assertThat(FolderVote.of(folders).doubt().orElseThrow()).startsWith("no majority of h1, h2");
  }

  @Test
  void onlyTheFilesOfACheckedHostAreTaken() {
    hosts(3);
    Damage.ALTERED.hit(Objects.requireNonNull(folders.get("h3")));
    FolderVote vote = FolderVote.of(folders);

    assertThat(vote.amongChecked(Set.of("h2", "h3")).fit()).containsExactly("h2");
    assertThat(vote.amongChecked(Set.of("h2", "h3")).doubt()).isEmpty();
    assertThat(vote.amongChecked(Set.of("h3")).doubt()).get().asString().contains("live trust h1");
  }
}
