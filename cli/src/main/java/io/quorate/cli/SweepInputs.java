package io.quorate.cli;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.cli.sweep.PlannedRun;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/**
 * The files that a sweep's runs read. The runs get copies, so a later edit changes none of them.
 *
 * @param copies by {@link Kind#key}, the paths within the sweep's directory
 * @param copySums the checksums of the copies, by those paths; release 0.9.0 has stored none
 * @param watched the checksums of what works only in its own place, such as a server's program
 */
record SweepInputs(
    Map<String, String> copies, Map<String, Long> copySums, Map<String, Long> watched) {

  /** What a word of a command line names. */
  enum Kind {
    FABRIC,
    FAULTS,
    REQUESTS,
    /** An entry of a class path. */
    CLASSES,
    SERVER_FILES,
    SHELL_COMMAND;

    String key(String name) {
      return name() + " " + name;
    }
  }

  private static final Pattern CLASS_SETTING =
      Pattern.compile("((?:--set=)?(?:paxos\\.protocol|service\\.class)=)(['\"]?)(.*)\\2");

  private static final Map<String, Kind> OPTIONS =
      Map.of(
          "--faults", Kind.FAULTS,
          "--requests", Kind.REQUESTS,
          "--protocol", Kind.CLASSES,
          "--service", Kind.CLASSES,
          "--files", Kind.SERVER_FILES,
          "--server", Kind.SHELL_COMMAND,
          "--save", Kind.SHELL_COMMAND,
          "--load", Kind.SHELL_COMMAND);

  /** The same run, from the copies in this directory. */
  PlannedRun fromCopies(PlannedRun run, Path place) {
    List<String> words = renamed(run.words(), (kind, name) -> copy(kind, name, place));
    return new PlannedRun(run.point(), run.driver(), run.seed(), words);
  }

  /** The path of an input's copy in this directory; the name itself if it has none. */
  String copy(Kind kind, String name, Path place) {
    String copy = copies.get(kind.key(name));
    return copy == null ? name : place.resolve(copy).toString();
  }

  /**
   * Replaces each name of an input in the words of {@code run}, {@code live run} or {@code attach}.
   */
  static List<String> renamed(List<String> given, BiFunction<Kind, String, String> rename) {
    List<String> words = new ArrayList<>(given);
    int fabric = words.subList(0, 2).indexOf("run") + 1;
    if (fabric > 0) {
      words.set(fabric, rename.apply(Kind.FABRIC, words.get(fabric)));
    }
    for (int at = fabric + 1; at < words.size(); at++) {
      String[] parts = words.get(at).split("=", 2);
      Kind kind = OPTIONS.get(parts[0]);
      if (kind == null) {
        words.set(at, withClassPath(words.get(at), each -> rename.apply(Kind.CLASSES, each)));
      } else if (parts.length == 2) {
        words.set(at, parts[0] + "=" + renamed(kind, parts[1], rename));
      } else if (++at < words.size()) {
        words.set(at, renamed(kind, words.get(at), rename));
      }
    }
    return words;
  }

  private static String renamed(Kind kind, String value, BiFunction<Kind, String, String> rename) {
    return kind == Kind.CLASSES
        ? withPath(value, each -> rename.apply(kind, each))
        : rename.apply(kind, value);
  }

  /** Renames the jars and directories of a setting that names a class; any other text stays. */
  static String withClassPath(String setting, UnaryOperator<String> rename) {
    Matcher named = CLASS_SETTING.matcher(setting);
    return named.matches() && named.group(3).contains(":")
        ? named.group(1) + Entry.yamlText(withPath(named.group(3), rename))
        : setting;
  }

  /** Renames the jars and directories of {@code PATH:CLASS}. */
  static String withPath(String type, UnaryOperator<String> rename) {
    int colon = type.lastIndexOf(':');
    return colon < 0
        ? type
        : Stream.of(type.substring(0, colon).split(":"))
            .map(rename)
            .collect(Collectors.joining(":", "", type.substring(colon)));
  }

  /**
   * Checks the copies in this directory, and the files that have no copy.
   *
   * @throws BadFile if one is not as it was when the sweep began
   */
  void requireUnchanged(Path place) {
    requireSameCopies(place);
    watched.forEach((name, sum) -> requireSum(Path.of(name), sum));
  }

  /** Checks only the copies, which the tables and plots need too. */
  void requireSameCopies(Path place) {
    copySums.forEach((name, sum) -> requireSum(place.resolve(name), sum));
  }

  private static void requireSum(Path path, long sum) {
    if (!Files.exists(path) || UncheckedIo.get(() -> checksum(path)) != sum) {
      throw BadFile.whole(
          path.toString(),
          Files.exists(path) ? "has changed since the sweep began" : "is not here any more",
          "put it back, or start a new sweep");
    }
  }

  /** Of a file, or of all files in a directory. */
  static long checksum(Path root) throws IOException {
    CRC32C sum = new CRC32C();
    for (Path file : filesIn(root)) {
      try (InputStream in = new CheckedInputStream(Files.newInputStream(file), sum)) {
        var _ = in.transferTo(OutputStream.nullOutputStream());
      }
    }
    return sum.getValue();
  }

  static List<Path> filesIn(Path root) throws IOException {
    try (Stream<Path> tree = Files.walk(root, FileVisitOption.FOLLOW_LINKS)) {
      return tree.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
