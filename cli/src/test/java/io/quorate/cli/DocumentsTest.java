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

/** The README leads to every page, and links between pages lead somewhere. */
final class DocumentsTest {

  private static final Path README = Invocation.ROOT.resolve("README.md");
  private static final Pattern LINK = Pattern.compile("]\\((?!\\w+:)([^)#\\s]*)(?:#([^)]+))?\\)");

  private static List<Path> pages() throws IOException {
    try (Stream<Path> files = Files.list(Invocation.ROOT.resolve("docs"))) {
      return files.filter(each -> each.toString().endsWith(".md")).toList();
    }
  }

  @Test
  void theReadmeLinksToEveryPage() throws IOException {
    String readme = Files.readString(README);

    assertThat(pages())
        .allSatisfy(page -> assertThat(readme).contains("](docs/" + page.getFileName() + ")"));
  }

  @Test
  void theReadmeHasEveryExitCode() throws IOException {
    String codes = Files.readString(README).replaceFirst("(?s).*Exit codes:([^\n]*).*", "$1");

    assertThat(codes).contains(ExitCode.meanings().keySet());
  }

  @Test
  void everyLinkHasItsFileAndHeading() throws IOException {
    List<Path> documents = new ArrayList<>(pages());
    documents.addAll(List.of(README, Invocation.ROOT.resolve("ARCHITECTURE.md")));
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

    assertThat(broken).isEmpty();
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
