package io.quorate.cli;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.ClassCopies;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Expands command-line arguments into history files. */
final class HistoryFiles {

  static final Path STANDARD_INPUT = Path.of("-");

  /** The directory of shipped histories, in the project and beside the installed program. */
  private static final String SHIPPED = "histories";

  private static final String SUFFIXES = "edn, jsonl, json or log";
  private static final Pattern HISTORY = Pattern.compile("(?i).*\\.(edn|jsonl?|log)(\\.gz)?");

  /** A run's history, and that of each further group. */
  private static final Pattern RECORDED =
      Pattern.compile("(?i)(history(?:-.+)?)\\.(edn|jsonl?|txt)(\\.gz)?");

  private static final Pattern JEPSEN_TEXT = Pattern.compile("history\\.txt(\\.gz)?");

  private static final String JEPSEN_LOG = "jepsen.log";

  /** Files that identify the directory of a simulated or live run. */
  private static final Set<String> OWN_MARKS =
      Set.of("scenario.yaml", "live.json", TraceVerb.TEXT_TIMELINE);

  private static final Set<String> JEPSEN_MARKS =
      Set.of(JEPSEN_LOG, "results.edn", "test.fressian", "test.jepsen");

  /** Jepsen's folder repeats the history by key, and a run's classes may have any resources. */
  private static final Set<String> WITHOUT_RUNS = Set.of("independent", ClassCopies.FOLDER);

  private record Directory(Path path, boolean belowRun) {}

  private final List<Path> found = new ArrayList<>();
  private final Set<Path> visited = new HashSet<>();

  /** Links wait here, so that a directory is listed under its own name if it has one. */
  private final Queue<Directory> links = new ArrayDeque<>();

  private HistoryFiles() {}

  /**
   * Keeps named files, and replaces each directory with the history files below it, sorted by name.
   * In the directory of a run or a Jepsen test, only the recorded histories count.
   *
   * @param home the project's directory, or that of an installed program
   * @throws BadFile if there is no history in a directory, or it cannot be read
   */
  static List<Path> of(List<Path> named, @Nullable Path home) {
    List<Path> files = new ArrayList<>();
    for (Path given : named) {
      Path path = found(given, home);
      if (Files.isDirectory(path)) {
        files.addAll(inside(path));
      } else {
        files.add(path);
      }
    }
    return files;
  }

  /** True for the directory of a run of Quorate. */
  static boolean isRun(Path directory) {
    return OWN_MARKS.stream().map(directory::resolve).anyMatch(Files::exists);
  }

  static Path directoryOf(Path file) {
    return Objects.requireNonNullElse(file.getParent(), Path.of("."));
  }

  /** Falls back to the shipped histories if the path does not exist. */
  private static Path found(Path given, @Nullable Path home) {
    if (home == null || given.equals(STANDARD_INPUT) || Files.exists(given)) {
      return given;
    }
    Path shipped = home.resolve(SHIPPED).normalize();
    return Stream.of(home.resolve(given), shipped.resolve(given), shipped.resolve(given + ".edn"))
        .map(Path::normalize)
        .filter(each -> each.startsWith(shipped) && Files.exists(each))
        .findFirst()
        .orElse(given);
  }

  private static List<Path> inside(Path directory) {
    List<Path> files;
    try {
      files = new HistoryFiles().walk(directory);
    } catch (IOException | UncheckedIOException e) {
      throw BadFile.whole(
          directory.toString(), "cannot be read: " + e.getMessage(), "name files instead");
    }
    if (files.isEmpty() && isRun(directory)) {
      throw BadFile.whole(
          directory.toString(),
          "is a run of a plain network, which has no history",
          "its verdict is in summary.txt");
    }
    if (files.isEmpty()) {
      throw BadFile.whole(
          directory.toString(),
          "is a directory with no file that ends in " + SUFFIXES,
          "name a file");
    }
    return files;
  }

  /** Visits each directory once, and follows no link that leads back above the root. */
  private List<Path> walk(Path root) throws IOException {
    collect(root, false);
    while (!links.isEmpty()) {
      Directory link = links.remove();
      if (!root.toRealPath().startsWith(link.path().toRealPath())) {
        collect(link.path(), link.belowRun());
      }
    }
    return found;
  }

  /** Inside a run, only further runs count. */
  private void collect(Path directory, boolean belowRun) throws IOException {
    if (!visited.add(directory.toRealPath())) {
      return;
    }
    List<Path> content = FileTrees.list(directory).stream().sorted().toList();
    List<Path> recorded = recorded(content);
    found.addAll(recorded);
    boolean inRun = belowRun || !recorded.isEmpty() || isRun(directory);
    for (Path each : content) {
      if (!Files.isDirectory(each)) {
        if (!inRun && isHistory(each, content) && Files.isRegularFile(each)) {
          found.add(each);
        }
      } else if (!inRun || (Files.isReadable(each) && !WITHOUT_RUNS.contains(name(each)))) {
        if (Files.isSymbolicLink(each)) {
          links.add(new Directory(each, inRun));
        } else {
          collect(each, inRun);
        }
      }
    }
  }

  private static boolean isHistory(Path file, List<Path> content) {
    return HISTORY.matcher(name(file)).matches()
        || (JEPSEN_TEXT.matcher(name(file)).matches() && withoutCopies(content).contains(file));
  }

  /** Runs save each history in several formats. Sorted by name, EDN comes first and text last. */
  private static List<Path> withoutCopies(List<Path> content) {
    Map<String, Path> byStem =
        new TreeMap<>(
            Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    for (Path each : content) {
      Matcher name = RECORDED.matcher(name(each));
      if (name.matches()) {
        byStem.putIfAbsent(name.group(1), each);
      }
    }
    return List.copyOf(byStem.values());
  }

  /** Returns the histories of all groups in a run directory; empty for other directories. */
  private static List<Path> recorded(List<Path> content) {
    if (content.stream()
        .map(HistoryFiles::name)
        .noneMatch(each -> OWN_MARKS.contains(each) || JEPSEN_MARKS.contains(each))) {
      return List.of();
    }
    List<Path> histories = withoutCopies(content);
    return histories.isEmpty()
        ? content.stream().filter(each -> name(each).equals(JEPSEN_LOG)).toList()
        : histories;
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }
}
