package io.quorate.ovs.server;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.hosts.Revision;
import io.quorate.ovs.topology.SystemPrograms;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Runs the script {@code server-image}, whose first lines describe its verbs. */
public final class ImageScript {

  /** Writes the script's input, or reads its output. */
  interface Streams {
    void use(Process script) throws IOException;
  }

  private ImageScript() {}

  /** Tries a real dump and restore. Returns an empty text for success, and otherwise the reason. */
  public static String check(Path criu) {
    if (ClockLibrary.newestRevision() == Revision.FIRST) {
      return "images need x86-64 and Linux 5.11";
    }
    try {
      Path work = Files.createTempDirectory("quorate-criu");
      try {
        run("check", work, criu);
        return "";
      } finally {
        FileTrees.delete(work);
      }
    } catch (IOException | TopologyException e) {
      return String.valueOf(e.getMessage());
    }
  }

  /** For a verb that holds the server with this process id. */
  static void hold(String verb, Path work, long server, Object argument) throws IOException {
    try {
      run(verb, work, server, argument);
    } catch (TopologyException e) {
      run("release", work, server);
      throw e;
    }
  }

  static void run(Object... words) throws IOException {
    pipe(_ -> {}, words);
  }

  /**
   * Returns when the script has ended. Throws a {@link TopologyException} with the reason of its
   * failure.
   */
  static void pipe(Streams streams, Object... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("bash", ClockLibrary.imageScript().toString()));
    Stream.of(words).map(String::valueOf).forEach(command::add);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder
        .environment()
        .putAll(Map.of("PATH", SystemPrograms.ofThisProcess().path(), "LC_ALL", "C"));
    Process script = builder.start();
    CompletableFuture<String> reason =
        CompletableFuture.supplyAsync(
            () -> script.errorReader().lines().reduce("", (_, last) -> last),
            Thread.ofPlatform().daemon().name("image script")::start);
    try (InputStream output = script.getInputStream()) {
      try (OutputStream _ = script.getOutputStream()) {
        streams.use(script);
      }
      var _ = output.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new IOException((e.getMessage() + " " + reason.join()).strip(), e);
    } finally {
      var _ = script.onExit().join();
    }
    if (script.exitValue() != 0) {
      throw new TopologyException(
          reason.join().isEmpty()
              ? "server-image %s has exited with %d".formatted(words[0], script.exitValue())
              : reason.join());
    }
  }
}
