import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/**
 * Prints the last lines of {@code ./test} from the tests' reports: failed tests and their logs, the
 * reasons for skips, and the totals.
 *
 * <p>Usage: {@code TestSummary BUILDS-EXIT-CODE MODULE...}. Exits with 1 if a test failed.
 */
public final class TestSummary {
  private static final int MESSAGE_LINES = 8;
  private static final int FRAMES = 4;

  private final List<String> failed = new ArrayList<>();
  private final Map<String, List<String>> skippedByReason = new TreeMap<>();
  private int passed;

  public static void main(String[] args) throws IOException, ParserConfigurationException {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    parser.setErrorHandler(new DefaultHandler());
    TestSummary summary = new TestSummary();
    List<Path> logs = new ArrayList<>();
    for (Path module : Stream.of(args).skip(1).map(Path::of).toList()) {
      for (Path report : list(module.resolve("target/surefire-reports"))) {
        summary.readAll(report, parser);
      }
      logs.addAll(list(module.resolve("target/failed-logs")));
    }
    summary.print(logs, !args[0].equals("0"));
    System.exit(summary.failed.isEmpty() ? 0 : 1);
  }

  private static List<Path> list(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.map(Path::normalize).sorted().toList();
    }
  }

  /** Surefire writes a file for each class, and a worker of {@code build/test-lane} a directory. */
  private void readAll(Path report, DocumentBuilder parser) throws IOException {
    if (report.getFileName().toString().matches("TEST-.*\\.xml")) {
      read(report, parser);
    } else if (Files.isDirectory(report) && Files.notExists(report.resolve("finished"))) {
      failed.add(report.getFileName() + ", whose JVM ended early");
    } else {
      for (Path each : list(report)) {
        readAll(each, parser);
      }
    }
  }

  private void read(Path report, DocumentBuilder parser) {
    try {
      NodeList tests = parser.parse(report.toFile()).getElementsByTagName("testcase");
      for (int i = 0; i < tests.getLength(); i++) {
        count((Element) tests.item(i));
      }
    } catch (IOException | SAXException e) {
      failed.add(report + " cannot be read: " + e.getMessage());
    }
  }

  private void count(Element test) {
    String type = test.getAttribute("classname").replaceFirst(".*\\.", "");
    if (first(test, "failure", "error") instanceof Element failure) {
      String name = test.getAttribute("name");
      failed.add((name.isEmpty() ? type : type + "." + name) + cause(failure));
    } else if (first(test, "skipped") instanceof Element skip) {
      skippedByReason.computeIfAbsent(reason(skip), _ -> new ArrayList<>()).add(type);
    } else {
      passed++;
    }
  }

  /** Null if the test has none of these elements. */
  private static Node first(Element test, String... tags) {
    return Stream.of(tags)
        .map(tag -> test.getElementsByTagName(tag).item(0))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /** The start of a failure's message and the project's frames, for logs that keep only the end. */
  private static String cause(Element failure) {
    Stream<String> frames =
        failure.getTextContent().lines().filter(line -> line.startsWith("\tat io.quorate."));
    return Stream.concat(
            failure.getAttribute("message").lines().limit(MESSAGE_LINES), frames.limit(FRAMES))
        .filter(line -> !line.isBlank())
        .map(line -> "\n    %.300s".formatted(line.strip()))
        .collect(Collectors.joining());
  }

  /** A disabled test has a message; one whose assumption failed has a stack trace. */
  private static String reason(Element skip) {
    return (skip.getAttribute("message") + "\n" + skip.getTextContent())
        .strip()
        .replaceFirst(
            "^([\\w.]+Exception:?)?\\s*(Assumption failed:|assumption was not met due to:)?", "")
        .lines()
        .filter(line -> !line.isBlank() && !line.startsWith("\tat "))
        .findFirst()
        .orElse("no reason given")
        .strip()
        .replaceFirst(": skipped$", "");
  }

  private void print(List<Path> logs, boolean buildFailed) {
    System.out.println();
    failed.forEach(test -> System.out.println("failed: " + test));
    logs.forEach(directory -> System.out.println("logs kept in " + directory));
    if (buildFailed) {
      System.out.println(
          "the build failed, see above; tests that it did not reach are not counted");
    }
    skippedByReason.forEach(
        (reason, types) ->
            System.out.printf(
                "skipped %s: %s (%s)%n",
                types.size(), reason, String.join(", ", types.stream().distinct().toList())));
    int skipped = skippedByReason.values().stream().mapToInt(List::size).sum();
    System.out.println(passed + " passed, " + failed.size() + " failed, " + skipped + " skipped");
  }
}
