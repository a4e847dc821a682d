import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IBundleCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ILine;
import org.jacoco.core.analysis.ISourceFileCoverage;
import org.jacoco.core.tools.ExecFileLoader;

/**
 * The report of build/coverage. Its arguments are JaCoCo's data, the class path of the campaign,
 * and the file for the unreached lines.
 */
public final class Coverage {

  /** A part of the pure code, and its packages below {@code io.quorate}, with all below them. */
  private record Part(String name, List<String> packages) {}

  private static final List<Part> PARTS =
      List.of(
          new Part("core", List.of("paxos")),
          new Part(
              "member", List.of("fabric/switchcontrol", "fabric/switchprogram", "fabric/fastpath")),
          new Part("hosts", List.of("hosts")));

  private static final String CLASSES = "target/classes";

  private Coverage() {}

  public static void main(String[] args) throws IOException {
    ExecFileLoader data = new ExecFileLoader();
    data.load(new File(args[0]));
    List<Path> modules = new ArrayList<>();
    for (String entry : args[1].split(File.pathSeparator)) {
      if (entry.endsWith(CLASSES)) {
        modules.add(Path.of(entry).getParent().getParent());
      }
    }
    List<String> unreached = new ArrayList<>();
    for (Part part : PARTS) {
      CoverageBuilder coverage = analyze(part, modules, data);
      IBundleCoverage sum = coverage.getBundle(part.name());
      System.out.printf(
          "%-7s branches %s   lines %s%n",
          part.name(), share(sum.getBranchCounter()), share(sum.getLineCounter()));
      List<ISourceFileCoverage> files = new ArrayList<>(coverage.getSourceFiles());
      files.sort(Comparator.comparing(Coverage::path));
      for (ISourceFileCoverage file : files) {
        list(file, source(file, modules), unreached);
      }
    }
    Files.write(Path.of(args[2]), unreached);
    System.out.printf("%d lines are not reached in full: %s%n", unreached.size(), args[2]);
  }

  private static CoverageBuilder analyze(Part part, List<Path> modules, ExecFileLoader data)
      throws IOException {
    CoverageBuilder coverage = new CoverageBuilder();
    Analyzer analyzer = new Analyzer(data.getExecutionDataStore(), coverage);
    for (String name : part.packages()) {
      int classes = 0;
      for (Path module : modules) {
        Path folder = module.resolve(CLASSES).resolve("io/quorate").resolve(name);
        classes += Files.isDirectory(folder) ? analyzer.analyzeAll(folder.toFile()) : 0;
      }
      if (classes == 0) {
        throw new IllegalStateException("no module has the package io/quorate/" + name);
      }
    }
    if (!coverage.getNoMatchClasses().isEmpty()) {
      throw new IllegalStateException("the classes were built again during the campaign");
    }
    return coverage;
  }

  private static String share(ICounter counter) {
    return String.format(
        Locale.ROOT,
        "%5.1f%% (%,d of %,d)",
        100 * counter.getCoveredRatio(),
        counter.getCoveredCount(),
        counter.getTotalCount());
  }

  private static String path(ISourceFileCoverage file) {
    return file.getPackageName() + "/" + file.getName();
  }

  private static Path source(ISourceFileCoverage file, List<Path> modules) {
    return modules.stream()
        .map(module -> module.resolve("src/main/java").resolve(path(file)))
        .filter(Files::exists)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException(path(file) + " is gone: build again"));
  }

  /** Adds a row in a compiler's form for each line that never ran, or has a branch that did not. */
  private static void list(ISourceFileCoverage file, Path source, List<String> rows)
      throws IOException {
    List<String> text = Files.readAllLines(source);
    Path shown = Path.of("").toAbsolutePath().relativize(source);
    for (int number = 1; number <= Math.min(file.getLastLine(), text.size()); number++) {
      ILine line = file.getLine(number);
      ICounter branches = line.getBranchCounter();
      boolean isNever = line.getStatus() == ICounter.NOT_COVERED;
      if (isNever || branches.getMissedCount() > 0) {
        String what =
            isNever
                ? "never"
                : branches.getMissedCount() + " of " + branches.getTotalCount() + " branches never";
        rows.add(shown + ":" + number + ": " + what + ": " + text.get(number - 1).strip());
      }
    }
  }
}
