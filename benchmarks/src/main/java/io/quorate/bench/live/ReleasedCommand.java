package io.quorate.bench.live;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.bench.Command;
import io.quorate.ovs.topology.UpOptions;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** The {@code quorate} command of a release, from the Git history. */
final class ReleasedCommand {

  /** The release before the XDP cache. */
  static final String UNCACHED = "e45452b7";

  /** The release that handed packets to service hosts without a log or a vote. */
  static final String UNLOGGED = "32a25b8c";

  /** The release before hosts had to prove themselves. */
  static final String UNPROVED = "e70acd71";

  private static final String GENERATED = "io/quorate/store/proto";

  /** The words that start the command, and its options for {@code live up}. */
  private final String command;

  private final String options;

  private ReleasedCommand(String command, String options) {
    this.command = command;
    this.options = options;
  }

  /** The launcher of a checkout, which builds it. */
  static ReleasedCommand launcher(Path checkout) {
    return new ReleasedCommand(checkout.toAbsolutePath().resolve("quorate").toString(), "");
  }

  /** The launcher of a commit, which has its own jars and resources. */
  static ReleasedCommand launcher(Path checkout, String commit) {
    Path folder = checkout.toAbsolutePath().resolve("benchmarks/target/" + commit);
    if (Files.notExists(folder.resolve("quorate"))) {
      UncheckedIo.get(() -> unpack(checkout, commit, folder));
    }
    return launcher(folder);
  }

  private static Path unpack(Path checkout, String commit, Path folder) throws IOException {
    Files.createDirectories(folder);
    Command.run("git -C %s archive -o %s/sources.tar %s".formatted(checkout, folder, commit));
    Command.run("tar -C %s -xf %s/sources.tar".formatted(folder, folder));
    return folder;
  }

  /** Compiles it with today's jars, unless an earlier run has. */
  ReleasedCommand(Path checkout, String commit) {
    Path folder = checkout.toAbsolutePath().resolve("benchmarks/target/" + commit);
    String libraries =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(ReleasedCommand::isLibrary)
            .collect(Collectors.joining(File.pathSeparator));
    Path classes = folder.resolve("classes");
    this.command =
        "%s/bin/java --enable-native-access=ALL-UNNAMED -cp %s io.quorate.cli.Main"
            .formatted(System.getProperty("java.home"), classes + File.pathSeparator + libraries);
    this.options = " --port-type system";
    try {
      if (Files.notExists(classes)) {
        Files.move(compile(unpack(checkout, commit, folder), libraries), classes);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path compile(Path folder, String libraries) throws IOException {
    Path out = Files.createDirectories(folder.resolve("compiling"));
    List<String> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(folder)) {
      modules.forEach(module -> sources.add(module.resolve("src/main/java").toString()));
    }
    String[] arguments = {
      "-proc:none",
      "-nowarn",
      "-Xprefer:source",
      "-d",
      out.toString(),
      "-cp",
      libraries,
      "-sourcepath",
      String.join(File.pathSeparator, sources),
      folder.resolve("cli/src/main/java/io/quorate/cli/Main.java").toString()
    };
    if (ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments) != 0) {
      throw new IllegalStateException(folder.getFileName() + " does not compile");
    }
    return out;
  }

  /**
   * True for a jar that has none of today's classes, and for the store: a release needs its
   * generated classes to compile, but a live fabric runs none of them.
   */
  private static boolean isLibrary(String entry) {
    if (!entry.endsWith(".jar")) {
      return Files.exists(Path.of(entry, GENERATED));
    }
    try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry))) {
      return Files.notExists(jar.getPath("io/quorate")) || Files.exists(jar.getPath(GENERATED));
    } catch (IOException _) {
      return false;
    }
  }

  /** Builds and starts a fabric under this root. */
  void liveUp(Path fabricFile, Path root) {
    Command.run(
        command + " live up " + fabricFile + " --links direct --no-record" + options,
        Map.of(UpOptions.ROOT_VARIABLE, root.toString()));
  }
}
