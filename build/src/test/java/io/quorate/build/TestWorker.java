package io.quorate.build;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.reporting.legacy.xml.LegacyXmlReportGeneratingListener;

/**
 * Runs those test classes of the module in the working directory that no other worker has taken. A
 * worker takes a class by creating the directory for its reports.
 *
 * <p>Usage: {@code TestWorker live|other|all EXCLUDED-TAGS}, with commas between the tags. A class
 * is {@code live} if one of its tests is. Failed tests do not change the exit code.
 */
public final class TestWorker {
  private static final Path CLASSES = Path.of("target/test-classes");
  private static final Path REPORTS = Path.of("target/surefire-reports");
  private static final TestTag LIVE = TestTag.create("live");
  private static final int STACK_LINES = 25;

  private final Launcher launcher = LauncherFactory.create();
  private final PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);

  private TestWorker() {}

  public static void main(String[] args) throws IOException {
    // As Surefire does; the JVMs that tests start would inherit an option.
    ClassLoader.getSystemClassLoader().setDefaultAssertionStatus(true);
    Files.createDirectories(REPORTS);
    TestWorker worker = new TestWorker();
    for (String name : testClasses()) {
      if (Files.notExists(REPORTS.resolve(name))) {
        TestPlan plan = worker.discover(name, args[1]);
        if (plan.containsTests() && isOfKind(plan, args[0]) && take(name)) {
          worker.run(name, plan);
        }
      }
    }
    System.exit(0); // Some libraries leave threads behind.
  }

  /** The tests of the packaged program come first, because they take longest. */
  private static List<String> testClasses() throws IOException {
    try (Stream<Path> files = Files.walk(CLASSES)) {
      return files
          .map(each -> CLASSES.relativize(each).toString())
          .filter(each -> each.matches("[^$]*(Test|Properties|IT)\\.class"))
          .map(each -> each.replace(".class", "").replace('/', '.'))
          .sorted(Comparator.comparing((String each) -> !each.endsWith("IT")).thenComparing(e -> e))
          .toList();
    }
  }

  private TestPlan discover(String name, String excludedTags) {
    LauncherDiscoveryRequestBuilder request =
        LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClass(name));
    if (!excludedTags.isEmpty()) {
      request.filters(TagFilter.excludeTags(excludedTags.split(",", -1)));
    }
    return launcher.discover(request.build());
  }

  private static boolean isOfKind(TestPlan plan, String kind) {
    boolean isLive = plan.countTestIdentifiers(each -> each.getTags().contains(LIVE)) > 0;
    return kind.equals("all") || isLive == kind.equals("live");
  }

  private static boolean take(String name) throws IOException {
    try {
      Files.createDirectory(REPORTS.resolve(name));
      return true;
    } catch (FileAlreadyExistsException takenByAnother) {
      return false;
    }
  }

  private void run(String name, TestPlan plan) throws IOException {
    Path reports = REPORTS.resolve(name);
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    launcher.execute(plan, listener, new LegacyXmlReportGeneratingListener(reports, out));
    Files.createFile(reports.resolve("finished"));
    TestExecutionSummary summary = listener.getSummary();
    summary.printFailuresTo(out, STACK_LINES);
    out.printf(
        "%6.1f s  %s %s%n",
        (summary.getTimeFinished() - summary.getTimeStarted()) / 1e3,
        summary.getTotalFailureCount() == 0 ? "ok    " : "FAILED",
        name);
  }
}
