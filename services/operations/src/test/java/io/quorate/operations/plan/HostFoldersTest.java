package io.quorate.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.operations.plan.SimulatedFolder.Content;
import io.quorate.operations.plan.SimulatedFolder.Health;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tries every order of a host's events, with a power cut at each step of each plan. */
final class HostFoldersTest {
  private static final String HOST = "h1";
  private static final String PRESENT = Holdings.present(HOST);
  private static final String LAST = Holdings.last(HOST);
  private static final int STEPS_MAX = 3;
  private static final int RESTARTS_MAX = 2;

  private enum Server {
    ENDED,
    /** Its replies do not count yet. */
    REPLAYS,
    ANSWERS
  }

  /**
   * A host, and what clients know.
   *
   * @param base the point of the last restart
   * @param baseSteps the steps in the archive of that restart
   */
  private record World(
      SimulatedFolder folder, Server server, int acknowledged, int base, int baseSteps) {
    World with(SimulatedFolder next, Server nextServer) {
      return new World(next, nextServer, acknowledged, base, baseSteps);
    }

    FolderMark mark() {
      return folder.holdings().markOf(PRESENT);
    }
  }

  @Test
  void theBestFolderAlwaysHasEveryAcknowledgedWrite() {
    Set<World> reached = explore(SimulatedFolder.EMPTY, 0);

    assertThat(reached)
        .anyMatch(each -> each.base == RESTARTS_MAX && each.acknowledged == STEPS_MAX)
        .anyMatch(each -> each.folder.marks().values().stream().anyMatch(FolderMark::isDoubted));
  }

  @Test
  void soDoesItAfterAReleaseWithoutMarks() {
    Content served = new Content(1, Health.SOUND);
    SimulatedFolder replaying =
        SimulatedFolder.EMPTY
            .with(LAST, served)
            .with(Holdings.unproved(HOST), Content.NOTHING)
            .with(PRESENT, Content.NOTHING);

    assertThat(explore(SimulatedFolder.EMPTY.with(PRESENT, served), 1)).hasSizeGreaterThan(100);
    assertThat(explore(replaying, 1)).hasSizeGreaterThan(100);
  }

  @Test
  void theLastFilesStayIfTheOperatorWaivesTheProof() {
    Content served = new Content(2, Health.SOUND);
    SimulatedFolder folder =
        SimulatedFolder.EMPTY
            .with(LAST, served)
            .withMark(LAST, new FolderMark(2, 0, -1, false))
            .with(Holdings.unproved(HOST), Content.NOTHING)
            .with(PRESENT, new Content(3, Health.WRONG))
            .withMark(PRESENT, new FolderMark(3, 0, -1, false));

    for (SimulatedFolder each :
        folder.through(DataPlan.caughtUp(folder.holdings(), HOST, 0, false, 7))) {
      assertThat(each.after(DataPlan.newServer(each.holdings(), HOST, 0, true)).entries())
          .containsValue(served);
    }
  }

  @Test
  void theFilesAndTheLogBeforeARestartStayUntilTheNextRestart() {
    Content before = new Content(2, Health.SOUND);
    SimulatedFolder folder =
        SimulatedFolder.EMPTY
            .with(Holdings.former(HOST), new Content(1, Health.SOUND))
            .with(Holdings.FORMER_LOG + 0, Content.NOTHING)
            .with(Holdings.FORMER_LOG + 5, Content.NOTHING)
            .with(Holdings.FORMER_LOG + 9, Content.NOTHING)
            .with(LAST, before)
            .withMark(LAST, new FolderMark(2, 5, 2, false))
            .with(PRESENT, new Content(3, Health.SOUND))
            .withMark(PRESENT, new FolderMark(3, 9, -1, false));

    SimulatedFolder restarted = folder.after(DataPlan.dropLast(folder.holdings(), HOST, 9));
    SimulatedFolder crashed =
        restarted
            .after(DataPlan.newServer(restarted.holdings(), HOST, 9, true))
            .with(PRESENT, Content.FILE);
    SimulatedFolder replayed = crashed.after(DataPlan.dropLast(crashed.holdings(), HOST, 9));

    assertThat(replayed.get(Holdings.former(HOST))).isEqualTo(before);
    assertThat(replayed.holdings().formerLogs()).containsExactly(5L, 9L);
    assertThat(restarted.after(DataPlan.dropFormer(restarted.holdings())).entries())
        .containsOnlyKeys("servers", PRESENT, PRESENT + Holdings.MARK);
  }

  private static Set<World> explore(SimulatedFolder first, int acknowledged) {
    Set<World> reached = new HashSet<>();
    Deque<World> open =
        new ArrayDeque<>(List.of(new World(first, Server.ENDED, acknowledged, 0, 0)));
    while (!open.isEmpty()) {
      World world = open.remove();
      if (reached.add(world)) {
        check(world);
        newServers(world, open);
        if (world.server != Server.ENDED) {
          work(world, open);
        }
      }
    }
    return reached;
  }

  private static void check(World world) {
    Optional<Holdings.Best> best = world.folder.holdings().best(HOST);
    if (world.acknowledged > 0 && !best.filter(each -> isRight(each, world)).isPresent()) {
      throw new AssertionError("the best folder is " + best + " in " + world);
    }
  }

  private static boolean isRight(Holdings.Best best, World world) {
    Content content = world.folder.get(best.folder());
    return content.health() == Health.SOUND
        && content.steps() >= world.acknowledged
        && (best.mark().step() == 0 || best.mark().step() == content.steps());
  }

  /** The states of a plan, none of which may have less on its disk than the first. */
  private static List<SimulatedFolder> through(
      World world, SimulatedFolder first, List<FileStep> steps) {
    List<SimulatedFolder> states = first.through(steps);
    int durable = Math.min(world.acknowledged, durableSteps(first));
    if (states.stream().anyMatch(each -> durableSteps(each) < durable)) {
      throw new AssertionError("a power cut amid " + steps + " loses synced writes of " + first);
    }
    return states;
  }

  private static int durableSteps(SimulatedFolder folder) {
    Map<String, Content> left = folder.withoutUnsynced().entries();
    return Stream.of(PRESENT, LAST)
        .map(each -> left.getOrDefault(each, Content.NOTHING))
        .filter(each -> each.health() == Health.SOUND)
        .mapToInt(Content::steps)
        .max()
        .orElse(0);
  }

  /** A server for the log, or one that tries the files of a restart. */
  private static void newServers(World world, Deque<World> next) {
    for (int point = world.base; point <= Math.min(world.base + 1, RESTARTS_MAX); point++) {
      List<SimulatedFolder> states =
          through(
              world, world.folder, DataPlan.newServer(world.folder.holdings(), HOST, point, true));
      states.forEach(each -> next.add(world.with(each, Server.ENDED)));
      SimulatedFolder ready = states.getLast();
      assertThat(ready.entries()).doesNotContainKey(PRESENT);
      int steps = point == world.base ? world.baseSteps : world.acknowledged;
      next.add(world.with(ready.with(PRESENT, new Content(steps, Health.TORN)), Server.ENDED));
      next.add(
          world.with(
              ready.with(PRESENT, new Content(steps, Health.SOUND)),
              steps == world.acknowledged ? Server.ANSWERS : Server.REPLAYS));
    }
  }

  private static void work(World world, Deque<World> next) {
    Content content = world.folder.get(PRESENT);
    FolderMark mark = world.mark();
    if (mark.point() > world.base) {
      next.add(
          new World(
              world.folder, world.server, world.acknowledged, world.base + 1, content.steps()));
      return;
    }
    int step = content.steps() + 1;
    if (step <= STEPS_MAX) {
      SimulatedFolder marked =
          world.folder.withMark(PRESENT, new FolderMark(step, mark.point(), -1, mark.isDoubted()));
      // A replay writes anew what a server alone would long have had on its disk.
      boolean isSynced = content.isSynced() && world.server == Server.ANSWERS;
      SimulatedFolder stepped = marked.with(PRESENT, new Content(step, content.health(), isSynced));
      if (world.server == Server.ANSWERS) {
        next.add(new World(stepped, world.server, step, world.base, world.baseSteps));
      } else {
        next.add(world.with(stepped, Server.REPLAYS));
        next.add(world.with(marked.with(PRESENT, new Content(step, Health.WRONG)), Server.REPLAYS));
      }
    }
    if (content.health() == Health.SOUND
        && content.steps() >= world.acknowledged
        && mark.step() > 0) {
      Holdings held = world.folder.holdings();
      List<SimulatedFolder> states =
          through(world, world.folder, DataPlan.caughtUp(held, HOST, world.base, true, 0));
      states.forEach(each -> next.add(world.with(each, Server.ENDED)));
      SimulatedFolder best = states.getLast();
      List<SimulatedFolder> dropping =
          through(world, best, DataPlan.dropLast(best.holdings(), HOST, world.base));
      assertThat(dropping.getLast().entries()).doesNotContainKey(LAST);
      dropping.forEach(each -> next.add(world.with(each, Server.ANSWERS)));
      List<SimulatedFolder> preferring = through(world, world.folder, DataPlan.prefer(held, HOST));
      check(world.with(preferring.getLast().withoutUnsynced(), Server.ENDED));
      preferring.forEach(each -> next.add(world.with(each, Server.ENDED)));
    }
  }
}
