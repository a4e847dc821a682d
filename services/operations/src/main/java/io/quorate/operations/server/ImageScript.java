package io.quorate.operations.server;

import io.quorate.base.disk.FileTrees;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.step.Revision;
import io.quorate.operations.OperationFailure;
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

/** One run of the script {@code server-image}, whose first lines describe its verbs. */
public final class ImageScript {

  /** Writes the script's input, or reads its output. */
  interface Streams {
    void use(Process script) throws IOException;
  }

  private final String verb;
  private final Process script;

  /** The last line of the script's errors. */
  private final CompletableFuture<String> reason;

  /** Starts the script. Call {@link #complete} or {@link #abandon} afterwards. */
  private ImageScript(Object... words) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("bash", PreloadedLibrary.imageScript().toString()));
    Stream.of(words).map(String::valueOf).forEach(command::add);
    ProcessBuilder builder = new ProcessBuilder(command);
    builder
        .environment()
        .putAll(Map.of("PATH", SystemPrograms.ofThisProcess().path(), "LC_ALL", "C"));
    this.verb = String.valueOf(words[0]);
    this.script = builder.start();
    this.reason =
        CompletableFuture.supplyAsync(
            () -> script.errorReader().lines().reduce("", (_, last) -> last),
            Thread.ofPlatform().daemon().name("image script")::start);
  }

  /** Tries a real dump and restore. Returns an empty text for success, and otherwise the reason. */
  public static String check(Path criu) {
    if (PreloadedLibrary.newestRevision() == Revision.FIRST) {
      return "images need x86-64 and Linux 5.11";
    }
    try {
      Path work = Files.createTempDirectory("quorate-criu");
      try {
        run(_ -> {}, "check", work, criu);
        return "";
      } finally {
        FileTrees.delete(work);
      }
    } catch (IOException | TopologyException | ServerFailure e) {
      return String.valueOf(e.getMessage());
    }
  }

  /**
   * The script touches the server only if {@code image} has written its input without a failure.
   */
  static void load(Path work, long server, Path criu, long bytes, Streams image)
      throws IOException {
    Streams vouched =
        script -> {
          image.use(script);
          Files.createFile(work.resolve("authentic"));
        };
    new ImageScript("load", work, server, bytes >> 10, criu)
        .completeAndRelease(vouched, work, server);
  }

  /** Returns as soon as the server goes on. The rest of the script's output is the image. */
  static ImageScript save(Path work, long server, Path criu) throws IOException {
    ImageScript save = new ImageScript("save", work, server, criu);
    if (save.script.getInputStream().read() != '\n') {
      save.completeAndRelease(_ -> {}, work, server);
      throw new OperationFailure("server-image has printed no image");
    }
    return save;
  }

  private void completeAndRelease(Streams streams, Path work, long server) throws IOException {
    try {
      complete(streams);
    } catch (TopologyException e) {
      run(_ -> {}, "release", work, server);
      throw e;
    }
  }

  static void run(Streams streams, Object... words) throws IOException {
    new ImageScript(words).complete(streams);
  }

  /** Closes the script's output, which ends the script, and waits for that end. */
  void abandon() throws IOException {
    script.getInputStream().close();
    var _ = script.onExit().join();
  }

  /**
   * Returns when the script has ended. Throws a {@link TopologyException} with the reason of its
   * failure.
   */
  void complete(Streams streams) throws IOException {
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
      throw new OperationFailure(
          reason.join().isEmpty()
              ? "server-image %s has exited with %s".formatted(verb, script.exitValue())
              : reason.join());
    }
  }
}
