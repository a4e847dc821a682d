package io.quorate.store.clients;

import static io.quorate.store.clients.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Programs;
import io.quorate.store.Gateway;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The guarantees that {@link Load} checks hold while real processes die, pause and lose disks. */
@Tag("long")
@Timeout(900)
@Tag("real")
class ProcessFaultsTest {
  private static final List<Integer> ALL = List.of(1, 2, 3);

  /** Frequent snapshots, so that members which come back install one. */
  private static final String SETTINGS = "snapshot-after: 64KiB\nrequest-timeout: 60s";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private static List<Integer> allBut(int id) {
    return ALL.stream().filter(other -> other != id).toList();
  }

  @Test
  void killsAndPauses() throws Exception {
    try (StoreProcesses store = new StoreProcesses(folder, 3, SETTINGS);
        Load load = new Load(store)) {
      load.awaitCommits(ALL);
      for (int round = 0; round < Integer.getInteger("quorate.kills", 2); round++) {
        int paused = round % 2 == 0 ? store.leader() : store.leader() % 3 + 1;
        store.pause(paused);
        load.awaitCommits(allBut(paused));
        store.resume(paused);
        load.awaitCommits(ALL);

        int killed = store.leader();
        store.kill(killed);
        load.awaitCommits(allBut(killed));
        store.start(killed);
        load.awaitCommits(ALL);
      }
      store.restartAll();
      load.awaitCommits(ALL);
      load.check();
    }
  }

  /** The member stops, and sends its watchers to the others; with room, it starts again. */
  @Test
  void theLeadersDiskFillsUp() throws Exception {
    Programs.assumeOnPath("mount", "umount", "etcdctl");
    Path disk = Files.createDirectory(folder.resolve("disk-1"));
    assumeTrue(
        Program.start(folder, "mount -t tmpfs -o size=96m tmpfs disk-1").exitCode() == 0,
        "this user may not mount a file system");
    try (StoreProcesses store = new StoreProcesses(folder, 3, SETTINGS);
        Load load = new Load(store)) {
      Etcdctl.of(folder, store.endpoints()).run("move-leader 1");
      load.awaitCommits(ALL);
      eventually(() -> {
        fill(disk.resolve("ballast"));
        growLog(store.endpoint(2));
        assertThat(store.status(1)).contains("leader=0", "the disk has no room for the log");
      });
      load.awaitCommits(allBut(1));
      load.awaitWatchers(2);
      assertThat(Etcdctl.of(folder, store.endpoint(1)).error("put /refused 1"))
          .contains("etcdserver: server stopped");

      store.kill(1);
      Files.delete(disk.resolve("ballast"));
      store.start(1);
      load.awaitCommits(ALL);
      load.check();
    } finally {
      Program.start(folder, "umount disk-1").succeeds();
    }
  }

  /** The log has reserved room ahead. A branch that is not taken uses it, and changes no key. */
  private static void growLog(String endpoint) {
    String put = "{'request_put':{'key':</never>,'value':'" + "A".repeat(1 << 20) + "'}}";
    for (int i = 0; i < 6; i++) {
      new Gateway(endpoint, List.of()).post("kv/txn", "{'failure':[" + put + "]}");
    }
  }

  private static void fill(Path file) {
    byte[] page = new byte[4096];
    try (OutputStream out =
        Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      while (true) {
        out.write(page);
      }
    } catch (IOException _) {
      // The disk is full.
    }
  }
}
