package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual is short, every page can be found, and all links lead somewhere. */
final class DocumentsTest {

  private static final Path README = Invocation.ROOT.resolve("README.md");
  private static final Path DOCS = Invocation.ROOT.resolve("docs");
  private static final Pattern PAGE = Pattern.compile("docs/[\\w/-]+\\.md");
  private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)]+))?\\)");

  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.walk(DOCS)) {
      return files.filter(each -> each.toString().endsWith(".md")).sorted().toList();
    }
  }

  /** All but the generated ones. */
  static List<Path> writtenPages() throws IOException {
    return pages().stream().filter(page -> !page.startsWith(DOCS.resolve("reference"))).toList();
  }

  @Test
  void theFirstPageAndTheSitesNavigationHaveEveryPage() throws IOException {
    String first = Files.readString(DOCS.resolve("README.md"));
    String site = Files.readString(Invocation.ROOT.resolve("build/manual/mkdocs.yml"));

    assertThat(README).content().contains("](docs/README.md)");
    for (Path page : pages()) {
      String name = DOCS.relativize(page).toString();
      assertThat(site).contains(" " + name + "\n");
      if (!name.equals("README.md")) {
        assertThat(first).contains("](" + name + ")");
      }
    }
  }

  @Test
  void onlyThePageOnCompatibilityNamesCommits() throws IOException {
    List<String> commits =
        Pattern.compile("\\b\\p{XDigit}{7,9}\\b")
            .matcher(Files.readString(DOCS.resolve("guarantees/releases.md")))
            .results()
            .map(MatchResult::group)
            .toList();

    assertThat(pages())
        .filteredOn(page -> !page.endsWith("releases.md"))
        .allSatisfy(page -> assertThat(page).content().doesNotContain(commits));
  }

  @Test
  void everyPageThatASourceNamesExists() throws IOException {
    List<Path> folders = new ArrayList<>();
    for (String module : ModulesTest.modules().keySet()) {
      folders.add(ModulesTest.folder(module).resolve("src/main"));
    }
    Stream.of("fabrics", "faults", "pipelines").map(Invocation.ROOT::resolve).forEach(folders::add);

    for (Path folder : folders.stream().filter(Files::exists).toList()) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file :
            files.filter(each -> each.toString().matches(".*\\.(java|yaml)")).toList()) {
          assertThat(PAGE.matcher(Files.readString(file)).results().map(MatchResult::group))
              .as(file.toString())
              .allMatch(page -> Files.exists(Invocation.ROOT.resolve(page)));
        }
      }
    }
  }

  @Test
  void theReadmeHasEveryExitCode() throws IOException {
    String codes = Files.readString(README).replaceFirst("(?s).*Exit codes:([^\n]*).*", "$1");

    assertThat(codes).contains(ExitCode.meanings().keySet());
  }

  @Test
  void everyLinkHasItsFileAndHeading() throws IOException {
    List<Path> documents = new ArrayList<>(pages());
    Stream.of("README.md", "ARCHITECTURE.md", "CHANGELOG.md", "CONTRIBUTING.md")
        .map(Invocation.ROOT::resolve)
        .forEach(documents::add);

    assertThat(brokenLinks(documents)).isEmpty();
  }

  static List<String> brokenLinks(List<Path> documents) throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path document : documents) {
      for (MatchResult link : LINK.matcher(prose(document)).results().toList()) {
        Path target = link.group(1).isEmpty() ? document : document.resolveSibling(link.group(1));
        if (!Files.exists(target)
            || (link.group(2) != null && !anchors(target).contains(link.group(2)))) {
          broken.add(document.getFileName() + ": " + link.group());
        }
      }
    }
    return broken;
  }

  private static String prose(Path document) throws IOException {
    return Files.readString(document).replaceAll("(?s)```.*?```", "");
  }

  /** As GitHub derives them from headings. */
  private static List<String> anchors(Path document) throws IOException {
    return prose(document)
        .lines()
        .filter(line -> line.startsWith("#"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\d _-]", "").replace(' ', '-'))
        .toList();
  }
}
