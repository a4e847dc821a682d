package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.api.Sources;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The changes that docs/internals/extending.md shows fit the source as it is, and all modules
 * compile.
 */
final class ExtendingPageTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));
  private static final Pattern DIFF = Pattern.compile("```diff\n(.*?)```", Pattern.DOTALL);
  private static final String FILE = "+++ ";

  @TempDir private Path directory;

  static Stream<String> changes() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/internals/extending.md"));
    return DIFF.matcher(page).results().map(found -> found.group(1));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("changes")
  @Tag("long")
  void theChangeFitsAndCompiles(String change) throws IOException {
    assertThat(complaints(sourcesWith(files(change)))).isEmpty();
  }

  @Test
  @Tag("long")
  void everyDriverMustPlayOrRefuseANewKindOfFault() throws IOException {
    Map<String, List<String>> files = files(changes().findFirst().orElseThrow());
    files.keySet().removeIf(each -> !each.endsWith("/Fault.java"));

    assertThat(complaints(sourcesWith(files)).toString())
        .contains("FaultTable", "FaultEffects", "NodeScenarios", "SwitchFaultState");
  }

  private List<Path> sourcesWith(Map<String, List<String>> files) throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Map.Entry<String, List<String>> file : files.entrySet()) {
      Path source = directory.resolve(file.getKey());
      Files.createDirectories(source.getParent());
      Files.writeString(source, changed(file.getKey(), file.getValue()));
      sources.add(source);
    }
    sources.addAll(dependants(files.keySet()));
    return sources;
  }

  /**
   * The other sources that the change can break: those that name a changed type. Tests and
   * benchmarks, whose libraries are not all here, count if they switch over it.
   */
  private static List<Path> dependants(Set<String> changed) throws IOException {
    String types =
        changed.stream()
            .map(file -> file.replaceAll(".*/|\\.java", ""))
            .collect(Collectors.joining("|", "(", ")"));
    Pattern inMain = Pattern.compile("\\b" + types + "\\b");
    Pattern inTests = Pattern.compile("(case |import [\\w.]+\\.)" + types + "\\.[A-Z]");
    List<Path> dependants = new ArrayList<>();
    for (Path folder : sourceFolders()) {
      boolean shipped =
          folder.endsWith("src/main/java") && !folder.startsWith(ROOT.resolve("benchmarks"));
      Pattern use = shipped ? inMain : inTests;
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          if (!changed.contains(ROOT.relativize(file).toString())
              && use.matcher(Files.readString(file)).find()) {
            dependants.add(file);
          }
        }
      }
    }
    return dependants;
  }

  private static List<Path> sourceFolders() throws IOException {
    return Sources.modules(ROOT).stream()
        .flatMap(each -> Stream.of(each.resolve("src/main/java"), each.resolve("src/test/java")))
        .filter(Files::isDirectory)
        .sorted()
        .toList();
  }

  /** The sources whose classes are not on this module's class path. */
  private static String sourcePath() throws IOException {
    return sourceFolders().stream()
        .filter(each ->
            each.endsWith("src/test/java") || each.startsWith(ROOT.resolve("libraries/testkit")))
        .map(Path::toString)
        .collect(Collectors.joining(File.pathSeparator));
  }

  private static Map<String, List<String>> files(String change) {
    Map<String, List<String>> files = new LinkedHashMap<>();
    List<String> lines = new ArrayList<>();
    for (String line : change.lines().toList()) {
      if (line.startsWith(FILE)) {
        lines = new ArrayList<>();
        files.put(line.substring(FILE.length()), lines);
      } else {
        lines.add(line);
      }
    }
    return files;
  }

  /** A new file has all its lines; of others each piece stands there once as it is shown. */
  private static String changed(String file, List<String> lines) throws IOException {
    if (!lines.contains("@@")) {
      assertThat(ROOT.resolve(file)).doesNotExist();
      return text(lines, '-');
    }
    String source = Files.readString(ROOT.resolve(file));
    List<String> piece = new ArrayList<>();
    for (String line : Stream.concat(lines.stream().skip(1), Stream.of("@@")).toList()) {
      if (line.equals("@@")) {
        String before = text(piece, '+');
        assertThat(source.split(Pattern.quote(before), -1)).as(file + "\n" + before).hasSize(2);
        source = source.replace(before, text(piece, '-'));
        piece.clear();
      } else {
        piece.add(line);
      }
    }
    return source;
  }

  private static String text(List<String> lines, char without) {
    StringBuilder text = new StringBuilder();
    lines.stream()
        .filter(line -> line.isEmpty() || line.charAt(0) != without)
        .forEach(line -> text.append(line.isEmpty() ? "" : line.substring(1)).append('\n'));
    return text.toString();
  }

  private String complaints(List<Path> sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    StringWriter told = new StringWriter();
    Path classes = Files.createDirectory(directory.resolve("classes"));
    List<String> options =
        List.of(
            "-proc:none",
            "-nowarn",
            "-implicit:none",
            "--should-stop=ifError=FLOW",
            "-sourcepath",
            sourcePath(),
            "-d",
            classes.toString());
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
      boolean isFine =
          compiler
              .getTask(told, files, null, options, null, files.getJavaFileObjectsFromPaths(sources))
              .call();
      return isFine ? "" : told.toString();
    }
  }
}
