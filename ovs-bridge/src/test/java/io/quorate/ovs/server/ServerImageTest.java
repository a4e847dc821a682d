package io.quorate.ovs.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.ovs.Live;
import io.quorate.ovs.server.PreloadedEdge.Client;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script {@code server-image} with a real CRIU. Two copies get each step, and must agree. */
@Tag("long")
@Live(programs = {"cc", "unshare", "nsenter", "redis-server"})
final class ServerImageTest {

  private static final String REDIS = "exec redis-server --port 7000 --protected-mode no --save ''";

  @TempDir private Path folder;

  private static String script(String verb) throws IOException {
    PreloadedServer.assumeNewestRevision();
    Path fetcher = Path.of(System.getProperty("quorate.root", ".."), "build/criu");
    String criu = PreloadedServer.shell(fetcher + " --check || true").strip();
    assumeFalse(criu.isEmpty(), "CRIU is missing; build/criu fetches it");
    Path script = PreloadedServer.library().toRealPath().resolveSibling("server-image");
    return "'%s' %s '%s' ".formatted(script, verb, criu);
  }

  @Test
  void aLoadedCopyHasTheConnectionsTheGeneratorAndTheFilesOfTheSavedOne() throws IOException {
    String save = script("save");
    try (PreloadedServer saved = new PreloadedServer(REDIS, 1, folder.resolve("saved"));
        PreloadedServer loaded = new PreloadedServer(REDIS, 1, folder.resolve("loaded"))) {
      PreloadedEdge edge = new PreloadedEdge(saved.startWithStreams(), loaded.startWithStreams());
      Client waiting = edge.connect("sadd pets ant bee cat dog eel fox\r\nblpop queue 0\r\n");
      edge.until(() -> waiting.got.toString().equals(":6\r\n"));
      Files.writeString(saved.files.resolve("note"), "only the saved copy had this");

      Path image = folder.resolve("image");
      var _ = PreloadedServer.shell(save + saved.process.pid() + " >" + image);
      var _ = PreloadedServer.shell(script("load") + loaded.process.pid() + " <" + image);

      Client later = edge.connect("spop pets 3\r\nlpush queue job\r\n");
      edge.until(() -> later.got.toString().endsWith(":1\r\n"));
      edge.until(() -> waiting.got.toString().endsWith("job\r\n"));
      assertThat(later.got).startsWith("*3\r\n");
      assertThat(loaded.files.resolve("note")).hasContent("only the saved copy had this");
    }
  }

  @Test
  void theCheckTellsAWorkingCriuFromOneThatFails() throws IOException {
    String check = script("check");

    assertThat(PreloadedServer.shell(check + "&& echo works")).contains("works");
    assertThat(PreloadedServer.shell(check.replaceAll("'[^']*' $", "false ") + "2>&1 || true"))
        .contains("CRIU cannot dump the server");
  }
}
