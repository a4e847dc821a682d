package io.quorate.operations.plan;

import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a fabric's folder holds, by names relative to that folder:
 *
 * <pre>
 *   quorate-data.json         the format, and the options on which a replay depends
 *   quorate-unfinished        marks a folder that has served no client yet, or is being deleted
 *   quorate-spare/            copies of the files that all members need
 *   kept/restarting           marks a restart that {@code live stop} has prepared
 *   kept/outside1-POINT/      copies of the other files that servers have read since a restart
 *   switches/S1/0/hosts/      a member's packet log, archives ({@code files1-*}) and images
 *   servers/h1.files          $SERVER_DIR
 *   servers/h1.unproved       exists until the present server has caught up
 *   servers/h1.last           meanwhile, the files of the last server that had caught up
 *   servers/h1.last-TIME      such files after the operator has waived the proof; they stay
 *   servers/h1.files.mark     a {@link FolderMark}, which {@code h1.last} has too
 *   servers/h1.former         the host's files before the last restart, with their mark
 *   servers/former-POINT/     a copy of the whole folder, with the log that began at that point
 *   servers/ballast           see {@link RestartRoom}
 * </pre>
 *
 * @param names without the contents of servers' folders
 * @param emptyFiles those of the names that are files without a byte
 * @param marks by the name of the server's folder
 */
public record Holdings(
    NavigableSet<String> names, Set<String> emptyFiles, Map<String, FolderMark> marks) {
  public static final String MANIFEST = "quorate-data.json";
  public static final String UNFINISHED = "quorate-unfinished";
  public static final String RUNNING = "running";
  public static final String SPARES = "quorate-spare";
  public static final String RESTARTING = "kept/restarting";
  public static final String KEY = "kept/image1.key";
  public static final String OUTSIDE = "kept/outside1-";
  public static final String BALLAST = "servers/ballast";
  public static final String FORMER_LOG = "servers/former-";
  public static final String MARK = ".mark";

  /** Matches all that is kept from before the last restart. */
  public static final String FORMER_OF_ALL = FORMER_LOG + "\\d+|servers/[^/]+\\.former(\\.mark)?";

  /** Marks the copies with which a server has caught up. */
  public static final String PROVED = "/proved";

  /** A host's best files. */
  public record Best(String folder, FolderMark mark) {}

  public static String present(String host) {
    return "servers/" + host + ".files";
  }

  public static String last(String host) {
    return "servers/" + host + ".last";
  }

  public static String former(String host) {
    return "servers/" + host + ".former";
  }

  /** The points of the copies of former logs, in ascending order. */
  public List<Long> formerLogs() {
    return matching(FORMER_LOG + "\\d{1,18}")
        .map(each -> Long.valueOf(each.substring(FORMER_LOG.length())))
        .sorted()
        .toList();
  }

  static String unproved(String host) {
    return "servers/" + host + ".unproved";
  }

  public boolean has(String name) {
    return names.contains(name);
  }

  Stream<String> matching(String pattern) {
    return names.stream().filter(Pattern.compile(pattern).asMatchPredicate());
  }

  public FolderMark markOf(String folder) {
    return marks.getOrDefault(folder, FolderMark.UNKNOWN);
  }

  /**
   * The folder that has all that this host's servers have acknowledged; empty if there is none.
   *
   * <p>A server that has not caught up is in a replay, so its files are worth less than the last
   * ones. But the first server after a restart answers clients at once, a moment before it is known
   * to have caught up.
   */
  public Optional<Best> best(String host) {
    FolderMark mark = markOf(present(host));
    FolderMark before = markOf(last(host));
    if (has(present(host)) && !has(unproved(host))) {
      return Optional.of(new Best(present(host), mark));
    }
    boolean isFirst = !has(last(host)) || (before.isKnown() && before.point() < mark.point());
    if (has(present(host)) && mark.step() > 0 && isFirst) {
      return Optional.of(new Best(present(host), mark.doubted()));
    }
    return Optional.of(new Best(last(host), before)).filter(_ -> has(last(host)));
  }
}
