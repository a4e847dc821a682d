package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Verdict;
import io.quorate.node.engine.Formats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three JVMs of the release are replaced one at a time, under load. Each is down for so long that
 * it needs a snapshot, and members of both builds lead. A failure keeps its folder.
 */
@Tag("long")
@Tag("real")
final class RollingUpgradeTest {

  private static final String TODAY = System.getProperty("java.class.path");

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final List<MapProcess> nodes = new ArrayList<>();
  private @Nullable MapClients load;

  @Test
  void aGroupOfTheReleaseIsUpgradedWithALinearizableHistory() throws Exception {
    String release = Release.build("e45452b7", Files.createDirectory(folder.resolve("release")));
    for (Path file : NodeFiles.write(folder, "snapshot-after: 8KiB", 1, 2, 3)) {
      nodes.add(new MapProcess(file));
      nodes.getLast().launch(release);
    }
    MapClients clients = new MapClients(nodes);
    load = clients;
    nodes.forEach(RollingUpgradeTest::open);
    clients.awaitAppends(30);

    restart(1, TODAY, clients);
    lead(1, clients);
    lead(3, clients);
    restart(2, TODAY, clients);
    lead(2, clients);
    assertThat(format(1)).isEqualTo(2);
    restart(1, release, clients); // The way back is open until the last member is upgraded.
    restart(1, TODAY, clients);
    restart(3, TODAY, clients);
    for (int id = 1; id <= 3; id++) {
      int node = id;
      LoopbackCluster.await(() -> format(node) == Formats.NEWEST);
    }
    clients.awaitAppends(30);
    assertThat(clients.check(folder))
        .as("the history in %s", folder)
        .isInstanceOf(Verdict.Valid.class);
  }

  @AfterEach
  void stop() {
    nodes.forEach(MapProcess::kill);
    nodes.forEach(MapProcess::awaitExit);
    if (load != null) {
      load.stop();
    }
  }

  private static void open(MapProcess node) {
    node.order("open", 0);
    node.setServing(true);
  }

  private void restart(int id, String classPath, MapClients clients)
      throws IOException, InterruptedException {
    MapProcess node = nodes.get(id - 1);
    node.kill();
    node.awaitExit();
    node.launch(classPath);
    clients.awaitAppends(30);
    open(node);
    clients.awaitAppends(10);
  }

  /** Node 1 runs today's build whenever this is called. */
  private void lead(int id, MapClients clients) throws InterruptedException {
    nodes.getFirst().order("lead", id);
    clients.awaitAppends(20);
  }

  private int format(int id) {
    return Integer.parseInt(nodes.get(id - 1).request("format 0").join().substring("ok ".length()));
  }
}
