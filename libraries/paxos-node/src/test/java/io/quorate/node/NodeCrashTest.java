package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A map over three JVMs loses nothing when they crash under load. The seed chooses the crashes, but
 * not their timing, so a failure keeps its folder. See {@code docs/internals/testing.md}.
 */
@Tag("real")
final class NodeCrashTest {

  private static final int KILLS = Integer.getInteger("quorate.kills", 3);
  private static final int POWER_CUTS = Integer.getInteger("quorate.powerCuts", 8);
  private static final long SEED = Long.getLong("quorate.seed", 1);
  private static final int SEGMENT_BYTES = 1 << 16;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final Random random = new Random(SEED);
  private final List<MapProcess> nodes = new ArrayList<>();
  private @Nullable MapClients load;

  @Tag("long")
  @Test
  void killedNodesLoseNothing() throws IOException, InterruptedException {
    MapClients clients = launch("16KiB");
    start(nodes, "open", 0);
    for (int kills = 0; kills < KILLS; ) {
      clients.awaitAppends(random.nextInt(10, 50));
      List<MapProcess> victims = kills == 0 ? nodes : someNodes();
      victims.forEach(MapProcess::kill);
      for (MapProcess victim : victims) {
        victim.awaitExit();
        victim.launch();
      }
      start(victims, "open", 0);
      kills += victims.size();
    }
    assertVerdict(clients, Verdict.Valid.class);
  }

  @Test
  void powerCutsLoseNothing() throws IOException, InterruptedException {
    MapClients clients = launch("16KiB");
    start(nodes, "power-on", SEGMENT_BYTES);
    for (int cuts = 0; cuts < POWER_CUTS; ) {
      clients.awaitAppends(random.nextInt(1, 20));
      List<MapProcess> victims = cuts == 0 ? nodes : someNodes();
      cutPower(victims);
      cuts += victims.size();
    }
    assertVerdict(clients, Verdict.Valid.class);
  }

  /** With one segment and no snapshot, the files after the cut look intact. */
  @Test
  @Tag("long")
  void withoutSyncsAPowerCutLosesCommands() throws IOException, InterruptedException {
    MapClients clients = launch("64MiB");
    start(nodes, "power-on", 8 << 20);
    clients.awaitAppends(5);
    nodes.forEach(node -> node.order("skip-syncs", 0));
    clients.awaitAppends(10);
    cutPower(nodes);
    assertVerdict(clients, Verdict.Invalid.class);
  }

  @AfterEach
  void stop() {
    nodes.forEach(MapProcess::kill);
    nodes.forEach(MapProcess::awaitExit);
    if (load != null) {
      load.stop();
    }
  }

  /** While syncs stall, a node that did not wait for them would acknowledge what is then lost. */
  private void cutPower(List<MapProcess> victims) throws InterruptedException {
    victims.forEach(node -> node.order("stall", 0));
    Thread.sleep(random.nextInt(30));
    victims.forEach(node -> node.setServing(false));
    victims.forEach(node -> node.order("power-off", random.nextLong()));
    start(victims, "power-on", SEGMENT_BYTES);
  }

  private List<MapProcess> someNodes() {
    List<MapProcess> shuffled = new ArrayList<>(nodes);
    Collections.shuffle(shuffled, random);
    return shuffled.subList(0, random.nextInt(1, 4));
  }

  private static void start(List<MapProcess> stopped, String verb, int argument) {
    stopped.stream()
        .map(node ->
            CompletableFuture.runAsync(
                () -> {
                  node.order(verb, argument);
                  node.setServing(true);
                },
                Thread::startVirtualThread))
        .toList()
        .forEach(CompletableFuture::join);
  }

  private void assertVerdict(MapClients clients, Class<? extends Verdict> expected)
      throws IOException, InterruptedException {
    clients.awaitAppends(1);
    assertThat(clients.check(folder))
        .as(
            "-Dtest=NodeCrashTest -Dquorate.seed=%d -Dquorate.kills=%d -Dquorate.powerCuts=%d, in"
                + " %s",
            SEED, KILLS, POWER_CUTS, folder)
        .isInstanceOf(expected);
  }

  private MapClients launch(String snapshotAfter) throws IOException {
    for (Path file : NodeFiles.write(folder, "snapshot-after: " + snapshotAfter, 1, 2, 3)) {
      nodes.add(new MapProcess(file));
      nodes.getLast().launch();
    }
    load = new MapClients(nodes);
    return load;
  }
}
