package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.api.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which module may know which, and what the sources of every module must declare. */
final class ModulesTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));

  /** A line of the diagram: a module, those that it depends on, and in brackets an optional one. */
  private static final Pattern ARROW =
      Pattern.compile(
          "^    ([a-z-]+)(?: +──► ([a-z-]+(?:, [a-z-]+)*)(?:, \\[([a-z-]+)])?)?(?:  |$)",
          Pattern.MULTILINE);

  private static final Pattern FOLDER = Pattern.compile("^    ([a-z-]+)/ ", Pattern.MULTILINE);

  private static final Pattern OWN_DEPENDENCY =
      Pattern.compile(
          "<dependency>\\s*<groupId>io.quorate</groupId>\\s*<artifactId>(.*?)</artifactId>(.*?)</dependency>",
          Pattern.DOTALL);

  private static final Pattern PROPERTY = Pattern.compile("@Property\\b(\\([^)]*\\))?(?=\\s)");

  @Test
  void modulesDependOnEachOtherAsTheDiagramSays() throws IOException {
    Map<String, List<String>> arrows = arrows(2);
    Map<String, List<String>> optional = arrows(3);

    assertThat(arrows).containsOnlyKeys(modules().keySet());
    for (Map.Entry<String, List<String>> module : arrows.entrySet()) {
      String name = module.getKey();
      List<String> declared = dependencies(name, false);
      assertThat(module.getValue()).as(name).isSubsetOf(declared);
      assertThat(declared).as(name).isSubsetOf(below(name, arrows).toList());
      assertThat(dependencies(name, true)).as("optional in " + name).isEqualTo(optional.get(name));
    }
  }

  /** Not even optionally, or in its tests. The nodes are tested with its clients. */
  @Test
  void noLibraryDependsOnPaxosInSwitches() throws IOException {
    Map<String, List<String>> all = new TreeMap<>();
    for (String module : modules().keySet()) {
      all.put(module, declarations(module).map(each -> each.group(1)).toList());
    }
    for (Map.Entry<String, Path> module : modules().entrySet()) {
      if (module.getValue().startsWith(ROOT.resolve("libraries"))
          && !module.getKey().matches("paxos-node|testkit")) {
        assertThat(below(module.getKey(), all)).as(module.getKey()).doesNotContain("fabric-model");
      }
    }
  }

  /** By module, the names in one group of {@link #ARROW}. */
  private static Map<String, List<String>> arrows(int group) throws IOException {
    Map<String, List<String>> arrows = new TreeMap<>();
    for (Matcher line = ARROW.matcher(Files.readString(ROOT.resolve("ARCHITECTURE.md")));
        line.find(); ) {
      String targets = line.group(group);
      arrows.put(line.group(1), targets == null ? List.of() : List.of(targets.split(", ")));
    }
    return arrows;
  }

  private static Stream<MatchResult> declarations(String module) throws IOException {
    return OWN_DEPENDENCY.matcher(Files.readString(folder(module).resolve("pom.xml"))).results();
  }

  private static List<String> dependencies(String module, boolean optional) throws IOException {
    return declarations(module)
        .filter(each -> !each.group(2).contains("<scope>test</scope>"))
        .filter(each -> each.group(2).contains("<optional>true</optional>") == optional)
        .map(each -> each.group(1))
        .toList();
  }

  private static Stream<String> below(String module, Map<String, List<String>> arrows) {
    return arrows.getOrDefault(module, List.of()).stream()
        .flatMap(next -> Stream.concat(Stream.of(next), below(next, arrows)));
  }

  static Path folder(String artifact) throws IOException {
    return Objects.requireNonNull(modules().get(artifact), artifact);
  }

  /** The folders by artifact id. */
  static Map<String, Path> modules() throws IOException {
    Map<String, Path> modules = new TreeMap<>();
    Sources.modules(ROOT).forEach(each -> modules.put(each.getFileName().toString(), each));
    return modules;
  }

  @Test
  void theArchitectureShowsEveryFolderOfTheTopLevel() throws IOException {
    String page = Files.readString(ROOT.resolve("ARCHITECTURE.md"));
    List<Path> shown =
        FOLDER.matcher(page).results().map(each -> ROOT.resolve(each.group(1))).toList();

    assertThat(shown).hasSizeLessThanOrEqualTo(17).allMatch(Files::isDirectory);
    assertThat(modules().values()).allMatch(each -> shown.stream().anyMatch(each::startsWith));
  }

  /** The module path refuses two jars that share a package. */
  @Test
  void noPackageIsSplitBetweenModules() throws IOException {
    List<Path> packages = new ArrayList<>();
    for (Path module : modules().values()) {
      Path sources = module.resolve("src/main/java");
      try (Stream<Path> files = Files.walk(sources)) {
        files
            .filter(Files::isRegularFile)
            .map(each -> sources.relativize(each).getParent())
            .distinct()
            .forEach(packages::add);
      }
    }
    assertThat(packages).doesNotHaveDuplicates();
  }

  @Test
  void theArchitectureSaysWhichModuleHasAPackageOfTheFabric() throws IOException {
    String page = Files.readString(ROOT.resolve("ARCHITECTURE.md"));
    for (Map.Entry<String, Path> module : modules().entrySet()) {
      Path fabric = module.getValue().resolve("src/main/java/io/quorate/fabric");
      if (Files.exists(fabric) && !module.getKey().equals("fabric-model")) {
        String row =
            page.lines()
                .filter(each -> each.startsWith("| `" + module.getKey() + "` |"))
                .toList()
                .getLast();
        try (Stream<Path> files = Files.list(fabric)) {
          assertThat(files.filter(Files::isDirectory))
              .allMatch(each -> row.contains("`" + each.getFileName() + "`"));
        }
      }
    }
  }

  /** What passed once passes always: new schedules are for campaigns, not for whoever builds. */
  @Test
  void everyPropertyIsSeeded() throws IOException {
    List<String> unseeded = new ArrayList<>();
    for (Path module : modules().values()) {
      try (Stream<Path> files = Files.walk(module.resolve("src/test/java"))) {
        for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
          Matcher properties = PROPERTY.matcher(Files.readString(file));
          while (properties.find()) {
            if (!properties.group().contains("seed = ")) {
              unseeded.add(file.getFileName() + ": " + properties.group());
            }
          }
        }
      }
    }
    assertThat(unseeded).isEmpty();
  }

  @Test
  void everyPackageSaysWhetherItIsOfferedToPrograms() throws IOException {
    for (Path module : modules().values()) {
      if (module.endsWith("benchmarks")) {
        continue;
      }
      try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
        assertThat(files.filter(each -> each.endsWith("package-info.java")))
            .isNotEmpty()
            .allSatisfy(each ->
                assertThat(Files.readString(each))
                    .containsAnyOf("<p>Offered to programs", "<p>Internal:"));
      }
    }
  }
}
