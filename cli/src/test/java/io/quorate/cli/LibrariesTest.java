package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.api.Sources;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What a program finds that uses the libraries: their versions, and their Javadoc. */
@Tag("slow")
final class LibrariesTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));
  private static final List<String> NO_LIBRARIES =
      List.of("cli", "operations", "simulations", "examples", "benchmarks");

  private static final Pattern MODULE = Pattern.compile("<module>(.*?)</module>");
  private static final Pattern REVISION = Pattern.compile("<revision>(.*?)</revision>");
  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "<dependency>.*?<artifactId>(.*?)</artifactId>.*?</dependency>", Pattern.DOTALL);
  private static final Pattern VERSION =
      Pattern.compile(
          "<groupId>io.quorate</groupId>\\s*<artifactId>[^<]*</artifactId>\\s*<version>(.*?)</version>");
  private static final Pattern PUBLIC_TYPE =
      Pattern.compile("^public [^(;]*\\b(class|interface|record|enum) ", Pattern.MULTILINE);
  private static final Pattern TYPE_IN_CODE = Pattern.compile("(?:[`.(]|= |new )([A-Z]\\w+)");

  /**
   * Offered types that share their simple name with another, and that the manual shows. {@code
   * Event} is also an input of a replica, and {@code Verdict} what a switch's program says of a
   * frame. {@code Group} is the term of both OpenFlow and replication. {@code Store} is both the
   * key-value store and what a switch app remembers.
   */
  private static final Set<String> SHARED_NAMES = Set.of("Event", "Verdict", "Group", "Store");

  static Stream<String> libraries() throws IOException {
    return ModulesTest.modules().keySet().stream().filter(each -> !NO_LIBRARIES.contains(each));
  }

  @Test
  void theListOfVersionsNamesEveryLibrary() throws IOException {
    assertThat(found(DEPENDENCY, "build/bom/pom.xml"))
        .containsExactlyInAnyOrderElementsOf(libraries().toList());
  }

  @Test
  void aPageSaysHowToGetThem() throws IOException {
    String page = read(ROOT.resolve("docs/start/libraries.md"));

    assertThat(libraries()).allSatisfy(each -> assertThat(page).contains("| `" + each + "` |"));
  }

  @Test
  void noModuleSpellsTheVersion() {
    for (String module : found(MODULE, "pom.xml").toList()) {
      assertThat(found(VERSION, module + "/pom.xml"))
          .as(module)
          .isNotEmpty()
          .isSubsetOf("${revision}", "${project.version}");
    }
  }

  @Test
  void theManualAndTheStarterNameTheVersionOfTheBuild() throws IOException {
    String version = found(REVISION, "pom.xml").findFirst().orElseThrow();
    List<String> files = new ArrayList<>(List.of("README.md", "examples/starter/pom.xml"));
    try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
      pages
          .map(each -> ROOT.relativize(each).toString())
          .filter(each -> each.endsWith(".md"))
          .forEach(files::add);
    }

    assertThat(files.stream().flatMap(each -> found(VERSION, each)))
        .hasSizeGreaterThan(3)
        .containsOnly(version);
    assertThat(ROOT.resolve("docs/guarantees/releases.md"))
        .content()
        .contains("This is Quorate " + version + ".");
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void aLibraryHasJavadocIfItOffersTypes(String library) throws IOException {
    Path folder = ModulesTest.folder(library);

    assertThat(Sources.of(ROOT).offered().stream().anyMatch(each -> each.startsWith(folder)))
        .isNotEqualTo(read(folder.resolve("pom.xml")).contains("maven.javadoc.skip"));
  }

  /** Whoever uses two libraries in one class imports from both. */
  @Test
  void noTwoOfferedTypesShareAName() throws IOException {
    Map<String, List<Path>> byName =
        publicTypes(Sources.of(ROOT).offered().stream())
            .collect(Collectors.groupingBy(LibrariesTest::typeName));

    assertThat(byName).hasSizeBetween(200, 290);
    byName.values().removeIf(each -> each.size() == 1);
    assertThat(byName.keySet()).isEqualTo(SHARED_NAMES);
  }

  @ParameterizedTest
  @CsvSource({"built-on/switch-apps.md, SwitchApps", "test/simulator.md, Scenario"})
  void aPageForProgramsNamesNoInternalType(String page, String example) throws IOException {
    Sources sources = Sources.of(ROOT);
    Set<String> named = new TreeSet<>(found(TYPE_IN_CODE, "docs/" + page).toList());
    assertThat(named).contains(example);
    sources.offered().stream().map(LibrariesTest::typeName).forEach(named::remove);

    for (Path root : sources.roots()) {
      try (Stream<Path> files = Files.walk(root)) {
        assertThat(
                publicTypes(
                    files.filter(
                        each -> each.toString().matches(".*/quorate/(fabric|hosts|sim)/.*"))))
            .noneMatch(each -> named.contains(typeName(each)));
      }
    }
  }

  private static Stream<Path> publicTypes(Stream<Path> files) {
    return files
        .filter(each -> each.toString().endsWith(".java"))
        .filter(each -> PUBLIC_TYPE.matcher(read(each)).find());
  }

  private static String typeName(Path file) {
    return file.getFileName().toString().replace(".java", "");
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
