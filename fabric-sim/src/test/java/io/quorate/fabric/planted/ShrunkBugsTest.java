package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shrunk runs still show their planted bugs. The gate tries two. {@code -Dshrunk=all}, {@code
 * -Dshrunk=sample} or a comma-separated list of names prints the figures of {@code
 * docs/reference/planted-bugs.md}.
 */
@Tag("long")
final class ShrunkBugsTest {

  private static final String SHRUNK = "shrunk";
  private static final int SAMPLE = 12;
  private static final int ATTEMPTS_MAX = 6;

  private static ShrunkBug shrunk(PlantedBugsPage.Row row, int attempt) {
    PlantedBug bug =
        Catalogue.ALL.stream()
            .filter(each -> each.name().equals(row.name()))
            .findFirst()
            .orElseThrow();
    return ShrunkBug.of(bug, row.fabric(), row.seed() + (long) attempt * ShrinkTrial.SEEDS_MAX);
  }

  /** Every shrunk run is minimal. How small and how sturdy it is depends on the run that failed. */
  @ParameterizedTest
  @ValueSource(strings = {"gap-skipped", "promise-not-stored"})
  void aSmallRunStillShowsTheBugAndNothingElse(String name) {
    List<ShrunkBug> lesser = new ArrayList<>();
    while (lesser.size() < ATTEMPTS_MAX) {
      ShrunkBug shrunk = shrunk(PlantedBugsPage.row(name), lesser.size());

      assertThat(shrunk.isNeeded()).as("%s", shrunk).isTrue();
      assertThat(shrunk.isSound()).as("%s", shrunk).isTrue();
      if (shrunk.faults() <= 3
          && shrunk.requests() <= 5
          && shrunk.afterOneDraw() == ExtraDraws.PLACES) {
        return;
      }
      lesser.add(shrunk);
    }
    fail("none has at most 3 faults and 5 requests, and survives an extra draw: %s", lesser);
  }

  @Test
  @EnabledIfSystemProperty(named = SHRUNK, matches = ".+")
  void figures() {
    List<String> wanted = List.of(System.getProperty(SHRUNK, "").split(","));
    List<ShrunkBug> all = new ArrayList<>();
    List<PlantedBugsPage.Row> rows = new ArrayList<>(PlantedBugsPage.rows());
    rows.sort(Comparator.comparing(PlantedBugsPage.Row::name));
    Collections.shuffle(rows, new Random(1));
    for (PlantedBugsPage.Row row : rows) {
      boolean sampled = wanted.contains("sample") && all.size() < SAMPLE;
      if (sampled || wanted.contains("all") || wanted.contains(row.name())) {
        all.add(shrunk(row, 0));
        System.out.println(all.getLast());
      }
    }
    List<Integer> faults = all.stream().map(ShrunkBug::faults).sorted().toList();
    System.out.printf(
        "%d bugs: median %d requests and %d faults, most %d faults; each fault needed %d, sound"
            + " without the bug %d, after one extra draw %.1f, with all streams shifted %d, with"
            + " patient members %d%n",
        all.size(),
        all.stream().map(ShrunkBug::requests).sorted().toList().get(all.size() / 2),
        faults.get(faults.size() / 2),
        faults.getLast(),
        count(all, ShrunkBug::isNeeded),
        count(all, ShrunkBug::isSound),
        all.stream().mapToDouble(ShrunkBug::afterOneDraw).sum() / ExtraDraws.PLACES,
        count(all, ShrunkBug::whenShifted),
        count(all, ShrunkBug::whenPatient));
    assertThat(all).isNotEmpty().allSatisfy(each -> assertThat(each.isSound()).isTrue());
  }

  private static long count(List<ShrunkBug> all, Predicate<ShrunkBug> what) {
    return all.stream().filter(what).count();
  }
}
