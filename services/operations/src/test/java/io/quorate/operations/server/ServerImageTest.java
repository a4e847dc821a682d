package io.quorate.operations.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.ovs.Live;
import io.quorate.ovs.server.PreloadedEdge;
import io.quorate.ovs.server.PreloadedEdge.Client;
import io.quorate.ovs.server.PreloadedServer;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code server-image} with a real CRIU. Two copies get each step, and must agree. */
@Tag("long")
@Live(programs = {"cc", "unshare", "nsenter", "redis-server"})
final class ServerImageTest {

  private static final String REDIS = "exec redis-server --port 7000 --protected-mode no --save ''";

  @TempDir private Path folder;

  private static Path criu() throws IOException {
    PreloadedServer.assumeNewestRevision();
    Path fetcher = Path.of(System.getProperty("quorate.root", ".."), "build/criu");
    String criu = PreloadedServer.shell(fetcher + " --check || true").strip();
    assumeFalse(criu.isEmpty(), "CRIU is missing; build/criu fetches it");
    return Path.of(criu);
  }

  @Test
  void aLoadedCopyHasTheConnectionsTheGeneratorAndTheFilesOfTheSavedOne() throws IOException {
    ServerImages images =
        new ServerImages(
            "h1",
            criu(),
            new ImageSeal(ImageSeal.randomBytes()),
            new SwitchFileAccess(folder, Runnable::run));
    try (PreloadedServer saved = new PreloadedServer(REDIS, 1, folder.resolve("saved"));
        PreloadedServer loaded = new PreloadedServer(REDIS, 1, folder.resolve("loaded"))) {
      PreloadedEdge edge = new PreloadedEdge(saved.startWithStreams(), loaded.startWithStreams());
      Client waiting = edge.connect("sadd pets ant bee cat dog eel fox\r\nblpop queue 0\r\n");
      edge.until(() -> waiting.got.toString().equals(":6\r\n"));
      Files.writeString(saved.files.resolve("note"), "only the saved copy had this");

      Path image = Files.createDirectory(RunFile.SWITCHES.in(folder)).resolve("image");
      images.take(saved.process.pid());
      images.giveUp();
      images.take(saved.process.pid());
      assertThat(RunFile.SERVERS.in(folder).resolve("h1.saving"))
          .as("the copy is not on the disk")
          .isEmptyDirectory();
      CompletableFuture.runAsync(
              () -> UncheckedIo.run(() -> images.finish(image)), Thread.ofPlatform()::start)
          .join();
      byte[] whole = Files.readAllBytes(image);
      Path cut = Files.write(image.resolveSibling("cut"), Arrays.copyOf(whole, whole.length - 1));
      assertThatThrownBy(() -> images.load(loaded.process.pid(), cut))
          .hasMessageContaining("damaged");
      assertThat(loaded.files.resolve("note")).doesNotExist();
      images.load(loaded.process.pid(), image);

      for (PreloadedServer each : List.of(saved, loaded)) {
        assertThat(each.process.descendants().map(it -> Path.of("/proc/" + it.pid(), "root/tmp")))
            .as("both are confined again")
            .isNotEmpty()
            .noneMatch(Files::isWritable);
      }

      Client later = edge.connect("spop pets 3\r\nlpush queue job\r\n");
      edge.until(() -> later.got.toString().endsWith(":1\r\n"));
      edge.until(() -> waiting.got.toString().endsWith("job\r\n"));
      assertThat(later.got).startsWith("*3\r\n");
      assertThat(loaded.files.resolve("note")).hasContent("only the saved copy had this");
    }
  }

  @Test
  void theCheckTellsAWorkingCriuFromOneThatFails() throws IOException {
    assertThat(ImageScript.check(criu())).isEmpty();
    assertThat(ImageScript.check(Path.of("false"))).contains("CRIU cannot dump the server");
  }
}
