package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** Builds the nodes or the core of a release from the Git history. */
final class Release {

  private static final Path ROOT =
      Path.of(System.getProperty("quorate.root", "..")).toAbsolutePath().normalize();
  private static final String SERVER = "paxos-node/src/test/java/io/quorate/node/MapServer.java";
  private static final List<String> CORE =
      Stream.of(
              "Replica",
              "Bootstrap",
              "machine/KeyValueMachine",
              "store/LogReader",
              "wire/Decoder",
              "wire/Encoder")
          .map("paxos-core/src/main/java/io/quorate/paxos/%s.java"::formatted)
          .toList();
  private static final List<String> SOURCES =
      List.of(
          "paxos-node/src/main/java",
          "paxos-node/src/test/java",
          "paxos-core/src/main/java",
          "fabric-model/src/main/java",
          "checkers/src/main/java",
          "trunk/src/main/java");

  private Release() {}

  /**
   * Compiles the release's {@link MapServer} and what it uses, and returns its class path. Skips
   * the test if the commit is not at hand.
   */
  static String build(String commit, Path folder) throws IOException, InterruptedException {
    return compile(commit, folder, List.of(SERVER));
  }

  /** Compiles the release's replica, codecs and key-value machine, and returns their folder. */
  static Path buildCore(String commit, Path folder) throws IOException, InterruptedException {
    compile(commit, folder, CORE);
    return folder.resolve("classes");
  }

  private static String compile(String commit, Path folder, List<String> files)
      throws IOException, InterruptedException {
    Path archive = folder.resolve("sources.tar");
    assumeTrue(
        run(
            ROOT,
            Stream.concat(
                Stream.of("git", "archive", "-o", archive.toString(), commit), SOURCES.stream())),
        "it needs git, and the commit " + commit + " in this checkout's history");
    assertThat(run(folder, Stream.of("tar", "-xf", archive.toString()))).isTrue();
    String classes = Files.createDirectory(folder.resolve("classes")).toString();
    String libraries =
        pathOf(
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(Release::isLibrary));
    String sources = pathOf(SOURCES.stream().map(each -> folder.resolve(each).toString()));
    String[] options =
        Stream.concat(
                Stream.of(
                    "-proc:none",
                    "-nowarn",
                    "-d",
                    classes,
                    "-cp",
                    libraries,
                    "-sourcepath",
                    sources),
                files.stream().map(each -> folder.resolve(each).toString()))
            .toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
    return pathOf(Stream.of(classes, libraries));
  }

  /** True for a jar that has none of today's classes. */
  private static boolean isLibrary(String entry) {
    if (!entry.endsWith(".jar")) {
      return false;
    }
    try (FileSystem jar = FileSystems.newFileSystem(Path.of(entry))) {
      return Files.notExists(jar.getPath("io/quorate"));
    } catch (IOException _) {
      return false;
    }
  }

  private static String pathOf(Stream<String> entries) {
    return entries.collect(Collectors.joining(File.pathSeparator));
  }

  private static boolean run(Path directory, Stream<String> command) throws InterruptedException {
    try {
      return new ProcessBuilder(command.toList())
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException _) {
      return false;
    }
  }
}
