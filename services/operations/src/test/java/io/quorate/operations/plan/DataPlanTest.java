package io.quorate.operations.plan;

import static io.quorate.operations.plan.Holdings.BALLAST;
import static io.quorate.operations.plan.Holdings.KEY;
import static io.quorate.operations.plan.Holdings.MANIFEST;
import static io.quorate.operations.plan.Holdings.RESTARTING;
import static io.quorate.operations.plan.Holdings.SPARES;
import static io.quorate.operations.plan.Holdings.UNFINISHED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.plan.DataPlan.Means;
import io.quorate.operations.plan.DataPlan.Origin;
import io.quorate.operations.plan.DataPlan.Refusal;
import io.quorate.operations.plan.DataPlan.Refused;
import io.quorate.operations.plan.DataPlan.Start;
import io.quorate.operations.plan.SimulatedFolder.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Starts and deletes every state of a folder, with an interruption at each step. */
final class DataPlanTest {
  private static final String IMAGE = "switches/S1/0/hosts/image1-9-3";
  private static final String ARCHIVE = "switches/S1/0/hosts/files1-05";
  private static final String FILES = Holdings.present("h1");
  private static final String FOREIGN = "notes.txt";
  private static final String SPARE_MANIFEST = SPARES + "/" + MANIFEST;
  private static final String SPARE_KEY = SPARES + "/" + KEY;
  private static final Means ALL = new Means(true, true);
  private static final List<Means> MEANS =
      List.of(ALL, new Means(false, true), new Means(false, false));

  private static final List<SimulatedFolder> FOLDERS =
      subsets(
          MANIFEST,
          SPARE_MANIFEST,
          UNFINISHED,
          KEY,
          SPARE_KEY,
          RESTARTING,
          IMAGE,
          ARCHIVE,
          FILES,
          FOREIGN);

  private static List<SimulatedFolder> subsets(String... names) {
    List<SimulatedFolder> all = new ArrayList<>(List.of(SimulatedFolder.EMPTY));
    for (String name : names) {
      all.addAll(all.stream().map(each -> each.with(name, Content.FILE)).toList());
    }
    return all;
  }

  private static boolean hasAny(SimulatedFolder folder, String... names) {
    return Stream.of(names).anyMatch(folder.entries()::containsKey);
  }

  /** The manual's rules, as a table. */
  private static Object expected(SimulatedFolder folder, Means means) {
    if (folder.entries().isEmpty() || hasAny(folder, UNFINISHED)) {
      return Origin.NEW;
    } else if (!hasAny(folder, MANIFEST, SPARE_MANIFEST)) {
      return Refusal.FOREIGN_FOLDER;
    } else if (hasAny(folder, IMAGE, ARCHIVE) && !hasAny(folder, KEY, SPARE_KEY)) {
      return Refusal.LOST_KEY;
    } else if (hasAny(folder, RESTARTING)) {
      return Origin.RESTART;
    } else if (means.hasCriu() || !hasAny(folder, IMAGE)) {
      return Origin.REPLAY;
    }
    return means.canRescue() ? Origin.LAST_FILES : Refusal.NO_CRIU;
  }

  private static Object outcome(DataPlan.Decision decision) {
    return switch (decision) {
      case Start start -> start.origin();
      case Refused refused -> refused.why();
    };
  }

  @Test
  void anInterruptedStartChangesNeitherTheDataNorTheNextStart() {
    for (SimulatedFolder folder : FOLDERS) {
      for (Means means : MEANS) {
        DataPlan.Decision decision = DataPlan.start(folder.holdings(), means);
        assertThat(outcome(decision)).as("%s", folder).isEqualTo(expected(folder, means));
        if (decision instanceof Start start
            && (start.origin() != Origin.NEW || means.equals(ALL))) {
          follow(folder, start, means);
        }
      }
    }
  }

  private static void follow(SimulatedFolder folder, Start start, Means means) {
    List<SimulatedFolder> states = folder.through(start.steps());
    for (SimulatedFolder each : states) {
      assertThat(outcome(DataPlan.start(each.holdings(), means))).isEqualTo(start.origin());
      if (start.origin() != Origin.NEW) {
        assertThat(each.entries().entrySet().containsAll(folder.entries().entrySet()))
            .as("%s", each)
            .isTrue();
      }
    }
    Set<String> names = states.getLast().entries().keySet();
    if (start.origin() == Origin.NEW) {
      assertThat(names)
          .isEqualTo(hasAny(folder, FOREIGN) ? Set.of(UNFINISHED, FOREIGN) : Set.of(UNFINISHED));
    } else {
      assertThat(names.contains(MANIFEST) && names.contains(KEY) == hasAny(folder, KEY, SPARE_KEY))
          .isTrue();
    }
  }

  @Test
  void noFabricStartsFromAHalfDeletedFolder() {
    for (SimulatedFolder folder : FOLDERS) {
      if (hasAny(folder, MANIFEST, UNFINISHED)) {
        List<SimulatedFolder> states = folder.through(DataPlan.erase(folder.holdings()));
        for (SimulatedFolder each : states.subList(1, states.size() - 1)) {
          assertThat(outcome(DataPlan.start(each.holdings(), ALL))).isEqualTo(Origin.NEW);
        }
        assertThat(states.getLast().entries().keySet())
            .isEqualTo(hasAny(folder, FOREIGN) ? Set.of(FOREIGN) : Set.of());
      }
    }
  }

  @Test
  void aMachineDeletesItsFilesOnlyForANewGroup() {
    for (SimulatedFolder folder : subsets(RESTARTING, IMAGE, ARCHIVE, FILES, KEY)) {
      for (Means means : MEANS) {
        DataPlan.Decision resumed = DataPlan.startPart(folder.holdings(), means, true);
        SimulatedFolder whole = folder.with(MANIFEST, Content.FILE).with(KEY, Content.FILE);
        assertThat(outcome(resumed)).isEqualTo(expected(whole, means));
        assertThat(resumed instanceof Start start ? start.steps() : List.of()).isEmpty();

        Start fresh = (Start) DataPlan.startPart(folder.holdings(), means, false);
        assertThat(hasAny(folder.after(fresh.steps()), IMAGE, ARCHIVE, FILES)).isFalse();
      }
    }
  }

  @Test
  void aStartRestoresAnEmptiedFileAndFreesTheBallast() {
    SimulatedFolder folder =
        SimulatedFolder.EMPTY
            .with(MANIFEST, Content.NOTHING)
            .with(SPARE_MANIFEST, Content.FILE)
            .with(BALLAST, Content.FILE);

    SimulatedFolder next = folder.after(((Start) DataPlan.start(folder.holdings(), ALL)).steps());

    assertThat(next.entries()).containsEntry(MANIFEST, Content.FILE).doesNotContainKey(BALLAST);
  }

  @Test
  void aSpareFollowsTheManifestButNotADamagedKey() {
    Content changed = new Content(2, SimulatedFolder.Health.SOUND);
    SimulatedFolder folder =
        SimulatedFolder.EMPTY
            .with(MANIFEST, changed)
            .with(KEY, changed)
            .with(SPARE_MANIFEST, Content.FILE)
            .with(SPARE_KEY, Content.FILE);

    assertThat(folder.after(DataPlan.keepSpares(folder.holdings(), _ -> true)).entries())
        .containsEntry(SPARE_MANIFEST, changed)
        .containsEntry(SPARE_KEY, Content.FILE);
  }

  @Test
  void theCopiesOfOtherFilesStayForAsLongAsAReplayNeedsThem() {
    String former = Holdings.OUTSIDE + 0;
    String present = Holdings.OUTSIDE + 5;
    SimulatedFolder folder =
        SimulatedFolder.EMPTY
            .with(former + Holdings.PROVED, Content.NOTHING)
            .with(present, Content.FILE);

    List<FileStep> steps = new ArrayList<>(DataPlan.caughtUp(folder.holdings(), "h1", 5, true, 0));
    steps.addAll(DataPlan.dropLast(folder.after(steps).holdings(), "h1", 5));

    assertThat(hasAny(folder.after(steps), former)).isFalse();
    for (SimulatedFolder each : folder.through(steps)) {
      SimulatedFolder next =
          each.after(((Start) DataPlan.beforeServers(each.holdings(), true)).steps());
      assertThat(next.get(each.equals(folder) ? former : present)).isEqualTo(Content.FILE);
      assertThat(hasAny(next, present)).isEqualTo(!each.equals(folder));
    }
  }

  @Test
  void serversMakeNoNewKeyForAnArchiveWhoseKeyIsLost() {
    Holdings held = SimulatedFolder.EMPTY.with(ARCHIVE, Content.FILE).holdings();

    assertThat(outcome(DataPlan.beforeServers(held, false))).isEqualTo(Refusal.LOST_KEY);
    assertThat(outcome(DataPlan.beforeServers(held, true))).isEqualTo(Origin.REPLAY);
  }

  @Test
  void aSpareCopyGoesWithItsOriginal() {
    SimulatedFolder folder =
        SimulatedFolder.EMPTY.with(SPARES + "/kept/environment1.json", Content.FILE);

    assertThat(DataPlan.keepSpares(folder.holdings(), _ -> false))
        .containsExactly(new FileStep.Delete(SPARES + "/kept/environment1.json"));
  }

  @Test
  void serversStartWithoutTheKeyOnlyIfNothingNeedsItOrItCanBeDerived() {
    for (SimulatedFolder folder : subsets(KEY, IMAGE, RESTARTING)) {
      Origin origin = hasAny(folder, RESTARTING) ? Origin.RESTART : Origin.REPLAY;
      boolean isLost = hasAny(folder, IMAGE) && !hasAny(folder, KEY);

      assertThat(outcome(DataPlan.beforeServers(folder.holdings(), true))).isEqualTo(origin);
      assertThat(outcome(DataPlan.beforeServers(folder.holdings(), false)))
          .isEqualTo(isLost ? Refusal.LOST_KEY : origin);
    }
  }

  @Test
  void aFabricInMemoryKeepsNoLastFiles() {
    SimulatedFolder folder = SimulatedFolder.EMPTY.with(FILES, Content.FILE);

    assertThat(DataPlan.newServer(folder.holdings(), "h1", 0, false))
        .containsExactly(new FileStep.Delete(FILES));
  }

  @Test
  void aWaivedProofRenamesNoFilesThatAreAbsent() {
    assertThat(DataPlan.caughtUp(SimulatedFolder.EMPTY.holdings(), "h1", 0, false, 7)).isEmpty();
  }

  @Test
  void aReplayIsNotPreferredToLastFilesWithoutAMark() {
    SimulatedFolder folder =
        SimulatedFolder.EMPTY
            .with(Holdings.last("h1"), Content.FILE)
            .with(Holdings.unproved("h1"), Content.FILE)
            .withMark(FILES, new FolderMark(3, 0, -1, false));

    assertThat(folder.with(FILES, Content.FILE).holdings().best("h1").orElseThrow().folder())
        .isEqualTo(Holdings.last("h1"));
  }

  @Test
  void aMarkWithoutItsFolderIsNoFolder() {
    assertThat(
            SimulatedFolder.EMPTY
                .withMark(FILES, new FolderMark(3, 0, -1, false))
                .holdings()
                .best("h1"))
        .isEmpty();
  }

  @Test
  void aMarkKeepsItsDoubtOrTheLackOfIt() {
    FolderMark mark = new FolderMark(3, 5, -1, false);

    assertThat(FolderMark.parse(mark.text())).isEqualTo(mark);
    assertThat(FolderMark.parse(mark.doubted().text())).isEqualTo(mark.doubted());
  }
}
