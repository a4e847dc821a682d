package io.quorate.fabric.planted;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;
import static org.assertj.core.groups.Tuple.tuple;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every planted bug is found. The hunt begins with the run that {@code
 * docs/reference/planted-bugs.md} gives as a hint, and goes on if that no longer shows the bug.
 * With {@code -Dplanted=all}, or the names of some with commas between, it takes no hint, and the
 * page is rewritten.
 */
final class PlantedBugsTest {

  private static final String PLANTED = "planted";
  private static final long START = Long.getLong("planted.from", 0);

  private static final Map<String, PlantedBug> BY_NAME =
      Catalogue.PLANTED.stream().collect(Collectors.toMap(PlantedBug::name, Function.identity()));

  /** Most runs show these early, and each breaks another rule. */
  private static final List<String> CHEAP =
      List.of(
          "promise-without-votes",
          "vote-sent-before-stored",
          "durable-accept-taken-for-a-vote",
          "watermark-of-the-leader-alone",
          "slot-reused-early",
          "snapshot-without-sessions",
          "last-piece-not-awaited",
          "session-evicted-too-soon",
          "session-renewed-by-a-look",
          "decision-taken-for-the-own-vote");

  /** Many bugs show in one run, which needs to pass without them only once. */
  private static final Map<String, List<String>> SOUND = new TreeMap<>();

  static List<PlantedBugsPage.Row> rows() {
    return PlantedBugsPage.rows();
  }

  static Stream<String> others() {
    return Catalogue.ALL.stream().map(PlantedBug::name).filter(name -> !CHEAP.contains(name));
  }

  @Test
  void thePageHasARowForEachBugInItsOrder() {
    assertThat(rows())
        .extracting(PlantedBugsPage.Row::name, PlantedBugsPage.Row::wrong)
        .isEqualTo(Catalogue.ALL.stream().map(bug -> tuple(bug.name(), bug.wrong())).toList());
    assertThat(rows()).hasSizeGreaterThanOrEqualTo(40);
  }

  @Test
  @Tag("planted")
  void thePageSaysOfWhichNoHarmCanCome() {
    assertThat(Catalogue.PLANTED).extracting(PlantedBug::name).containsAll(Catalogue.HARMLESS);
    assertThat(Catalogue.HARMLESS)
        .allSatisfy(name -> assertThat(PlantedBugsPage.text()).contains(name))
        .allSatisfy(name -> Mutant.compile(Objects.requireNonNull(BY_NAME.get(name))));
  }

  @Test
  void eachIsFoundSoon() {
    assertThat(rows()).allSatisfy(row -> assertThat(row.runs()).isBetween(1, Hunt.SEEDS_MAX));
    assertThat(
            rows().stream().map(PlantedBugsPage.Row::runs).sorted().toList().get(rows().size() / 2))
        .as("the median")
        .isLessThanOrEqualTo(4);
  }

  @Tag("slow")
  @ParameterizedTest
  @FieldSource("CHEAP")
  void tenCheapOnesAreFound(String name) {
    assertFoundInARunThatPassesWithoutIt(name);
  }

  @Tag("planted")
  @ParameterizedTest
  @MethodSource("others")
  @DisabledIfSystemProperty(
      named = PLANTED,
      matches = ".+",
      disabledReason = "bugs are hunted anew instead")
  void theOthersAreFound(String name) {
    assertFoundInARunThatPassesWithoutIt(name);
  }

  private static void assertFoundInARunThatPassesWithoutIt(String name) {
    PlantedBugsPage.Row hint = PlantedBugsPage.row(name);

    Hunt.Catch found =
        PatchedWorld.with(
                Objects.requireNonNull(BY_NAME.get(name)),
                trial -> Optional.ofNullable(Hunt.fromHint(hint.fabric(), hint.seed(), trial)))
            .orElseGet(() -> fail("%s was not found within %d runs", name, Hunt.SEEDS_MAX));

    String run = found.fabric() + ", seed " + found.seed();
    if (found.seeds() > 1) {
      System.out.printf(
          "%s took %d runs (%s); -Dplanted=%1$s renews its hint%n", name, found.seeds(), run);
    }
    assertThat(
            SOUND.computeIfAbsent(
                run, _ -> PatchedWorld.sound().apply(found.fabric(), found.seed())))
        .as("without any planted bug: %s", run)
        .isEmpty();
  }

  @Test
  @Tag("planted")
  @EnabledIfSystemProperty(named = PLANTED, matches = ".+")
  void eachIsFoundByAHunt() throws IOException {
    String wanted = System.getProperty(PLANTED, "");
    List<PlantedBug> bugs =
        wanted.equals("all")
            ? Catalogue.ALL
            : Stream.of(wanted.split(","))
                .filter(name -> !name.equals("raft"))
                .map(name -> Objects.requireNonNull(BY_NAME.get(name), name))
                .toList();
    List<String> missed = new ArrayList<>();
    for (PlantedBug bug : bugs) {
      if (!hunt(bug)) {
        missed.add(bug.name());
      }
    }

    assertThat(missed).as("not found within %d runs", Hunt.SEEDS_MAX).isEmpty();
  }

  /** The kind of runs that the bug needs; empty for those of a plain campaign. */
  private static String kindOf(PlantedBug bug) {
    if (bug.name().equals("first-reply-wins")) {
      return Hunt.STRAY;
    }
    if (bug.name().equals("fed-again-at-once")) {
      return Hunt.BATCHES;
    }
    if (bug.name().equals("all-unanswered-sent-again")) {
      return Hunt.QUIET;
    }
    if (bug.name().equals("proposals-not-repeated")) {
      return Hunt.BRIEF_LOSS;
    }
    if (bug.name().equals("unsure-reply-not-proved")) {
      return Hunt.UNSURE;
    }
    if (bug.name().equals("program-trusts-a-new-server")) {
      return Hunt.FAST + Hunt.RESTARTS;
    }
    if (bug.name().equals("program-outruns-the-disk")) {
      return Hunt.FAST + Hunt.FULL_DISK;
    }
    if (bug.name().equals("program-fills-the-socket")) {
      return Hunt.FAST + Hunt.STALLED;
    }
    if (FastPathBugs.ALL.contains(bug)) {
      return Hunt.FAST;
    }
    if (VoteBugs.ALL.contains(bug)) {
      return Hunt.REFUSING;
    }
    return StreamBugs.ALL.contains(bug)
        ? Hunt.REDIS
        : LastingBugs.ALL.contains(bug) ? Hunt.LASTING : "";
  }

  /** Rewrites the bug's row if it is found. */
  static boolean hunt(PlantedBug bug) throws IOException {
    Optional<Hunt.Catch> found =
        PatchedWorld.with(
            bug,
            trial ->
                Optional.ofNullable(
                    kindOf(bug).isEmpty()
                        ? Hunt.from(START, trial)
                        : Hunt.onMachines(kindOf(bug), START, trial)));
    System.out.println(bug + ": " + found.map(each -> "run " + each.seeds()).orElse("not found"));
    if (found.isPresent()) {
      PlantedBugsPage.rewrite(PlantedBugsPage.Row.of(bug, found.get()));
    }
    return found.isPresent();
  }
}
