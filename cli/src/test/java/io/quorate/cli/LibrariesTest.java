package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a program finds that uses the libraries: their versions, and their Javadoc. */
final class LibrariesTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));
  private static final List<String> NO_LIBRARIES = List.of("cli", "benchmarks", "bom");

  private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<dependency>.*?<artifactId>(.*?)</artifactId>.*?</dependency>", Pattern.DOTALL);
  private static final Pattern VERSION =
      Pattern.compile(
          "<groupId>io.quorate</groupId>\\s*<artifactId>[^<]*</artifactId>\\s*<version>(.*?)</version>");
  private static final Pattern PUBLIC_TYPE =
      Pattern.compile("^public [^(;]*\\b(class|interface|record|enum) ", Pattern.MULTILINE);
  private static final Pattern TYPE_IN_CODE = Pattern.compile("(?:[`.(]|= |new )([A-Z]\\w+)");
  private static final Pattern INTERNAL =
      Pattern.compile("<internal.packages>(.*?)</internal.packages>", Pattern.DOTALL);

  /**
   * Offered types that share their simple name with another, and that programs may be written
   * against already: {@code HistoryEvent} is another name for the checkers' {@code Event}; {@code
   * Verdict} is also what a switch's program says of a frame, and {@code Step} one of a cycle of
   * transactions. {@code Group} is the term of both OpenFlow and replication.
   */
  private static final Set<String> SHARED_NAMES = Set.of("Event", "Verdict", "Step", "Group");

  static Stream<String> libraries() throws IOException {
    return found(MODULE, "pom.xml").filter(each -> !NO_LIBRARIES.contains(each));
  }

  @Test
  void theListOfVersionsNamesEveryLibrary() throws IOException {
    assertThat(found(DEPENDENCY, "bom/pom.xml"))
        .containsExactlyInAnyOrderElementsOf(libraries().toList());
  }

  @Test
  void aPageSaysHowToGetThem() throws IOException {
    String page = read(ROOT.resolve("docs/libraries.md"));

    assertThat(found(VERSION, "docs/libraries.md"))
        .isNotEmpty()
        .isSubsetOf(found(VERSION, "pom.xml").toList());
    assertThat(libraries()).allSatisfy(each -> assertThat(page).contains("| `" + each + "` |"));
  }

  @Test
  void allHaveOneVersion() throws IOException {
    String version = found(VERSION, "pom.xml").findFirst().orElseThrow();

    for (String module : found(MODULE, "pom.xml").toList()) {
      assertThat(found(VERSION, module + "/pom.xml"))
          .as(module)
          .isNotEmpty()
          .allMatch(each -> each.equals(version) || each.equals("${project.version}"));
    }
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void javadocLeavesOutWhatIsInternal(String library) throws IOException {
    Path sources = ROOT.resolve(library).resolve("src/main/java");
    List<Path> packages = packages(library);
    List<String> internal =
        packages.stream()
            .filter(each -> read(each).contains("<p>Internal:"))
            .map(each -> sources.relativize(each.getParent()).toString().replace('/', '.'))
            .toList();

    if (internal.size() == packages.size()) {
      assertThat(read(ROOT.resolve(library).resolve("pom.xml")))
          .contains("<maven.javadoc.skip>true</maven.javadoc.skip>");
    } else {
      assertThat(found(INTERNAL, library + "/pom.xml").flatMap(each -> Stream.of(each.split(","))))
          .map(String::strip)
          .containsExactlyInAnyOrderElementsOf(internal);
    }
  }

  /** Whoever uses two libraries in one class imports from both. */
  @Test
  void noTwoOfferedTypesShareAName() throws IOException {
    Map<String, List<String>> byName = new TreeMap<>();
    for (String library : libraries().toList()) {
      for (Path info : packages(library)) {
        if (read(info).contains("<p>Offered to programs;")) {
          publicTypes(info.resolveSibling(".")).stream()
              .filter(each -> !read(info.resolveSibling(each + ".java")).contains("\n@Deprecated"))
              .forEach(each -> byName.computeIfAbsent(each, _ -> new ArrayList<>()).add(library));
        }
      }
    }

    assertThat(byName).hasSizeGreaterThan(200);
    byName.values().removeIf(each -> each.size() == 1);
    assertThat(byName.keySet()).isEqualTo(SHARED_NAMES);
  }

  @Test
  void thePageOnSwitchAppsNamesNoInternalType() throws IOException {
    List<String> named = found(TYPE_IN_CODE, "docs/switch-apps.md").toList();

    assertThat(named).contains("SwitchApps", "PipelineDesign");
    for (Path info : packages("fabric-model")) {
      if (read(info).contains("<p>Internal:")) {
        assertThat(publicTypes(info.resolveSibling("."))).doesNotContainAnyElementsOf(named);
      }
    }
  }

  private static List<String> publicTypes(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(each -> each.toString().endsWith(".java"))
          .filter(each -> PUBLIC_TYPE.matcher(read(each)).find())
          .map(each -> each.getFileName().toString().replace(".java", ""))
          .toList();
    }
  }

  private static List<Path> packages(String library) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT.resolve(library).resolve("src/main/java"))) {
      return files.filter(each -> each.endsWith("package-info.java")).toList();
    }
  }

  private static Stream<String> found(Pattern pattern, String file) {
    return pattern.matcher(read(ROOT.resolve(file))).results().map(each -> each.group(1));
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
