package io.quorate.check.command;

import io.quorate.check.history.ClientLog;
import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.history.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files that seem to hold one history between them, such as a log for each client.
 * Checked alone, such a file hides a stale read, and shows reads of values that nobody wrote. The
 * files are not joined unasked, because only the user knows whether their clocks agree.
 *
 * <p>Independent histories use the same client numbers again, or have several clients each and
 * follow one another in time. Files without a common key can be checked separately in any case.
 */
public final class SplitHistories {
  private static final Pattern CLIENT_WORD = Pattern.compile("(?i)(client|worker|thread)(?!s)");
  private static final Pattern NUMBERED_CLIENT =
      Pattern.compile(CLIENT_WORD.pattern() + "[-_. ]?[0-9]+");
  private static final Pattern NUMBER = Pattern.compile("[0-9]+");

  /**
   * @param isSequential whether one client could have made all calls
   * @param fromNs {@link Event#NO_TIME} if a call has no time
   */
  private record Log(
      Path file,
      Set<Object> clients,
      Set<@Nullable Object> keys,
      boolean isSequential,
      long fromNs,
      long toNs) {

    boolean isTimed() {
      return fromNs != Event.NO_TIME;
    }

    Path directory() {
      return file.resolveSibling("");
    }

    /** Equal for {@code client-1.jsonl} and {@code client-2.jsonl}. */
    String pattern() {
      return NUMBER.matcher(file.toString()).replaceAll("0");
    }

    /** The same, but only within a directory. */
    Path localPattern() {
      return file.resolveSibling(NUMBER.matcher(name()).replaceAll("0"));
    }

    List<String> clientInPath() {
      return NUMBERED_CLIENT.matcher(file.toString()).results().map(MatchResult::group).toList();
    }

    String name() {
      return String.valueOf(file.getFileName());
    }
  }

  private final List<Log> logs = new ArrayList<>();

  public void add(Path file, ClientLog log) {
    History history = log.history();
    Set<@Nullable Object> keys = new HashSet<>();
    history.calls().forEach(call -> keys.add(call.key()));
    long fromNs = Long.MAX_VALUE;
    long toNs = Event.NO_TIME;
    for (int id = 0; id < history.size(); id++) {
      Operation each = history.operation(id);
      fromNs = Math.min(fromNs, each.invokedNs());
      toNs = Math.max(toNs, Math.max(each.invokedNs(), each.returnedNs()));
    }
    logs.add(new Log(file, log.clients(), keys, isSequential(history), fromNs, toNs));
  }

  /** A call may begin at the very time at which the one before it ends. */
  private static boolean isSequential(History history) {
    Operation last = null;
    for (int id = 0; id < history.size(); id++) {
      Operation each = history.operation(id);
      if (last != null
          && each.invokedAt() < last.returnedAt()
          && (each.invokedNs() == Event.NO_TIME || each.invokedNs() < last.returnedNs())) {
        return false;
      }
      last = each.call().outcome() == Outcome.INFO ? last : each;
    }
    return true;
  }

  /** Returns, for each file that seems to be a part, why it gets no verdict. */
  public Map<Path, String> parts() {
    Map<Path, String> parts = new HashMap<>();
    List<Function<Log, Object>> groupings =
        List.of(Log::localPattern, Log::directory, Log::pattern, _ -> "all");
    for (Function<Log, Object> grouping : groupings) {
      for (List<Log> group : logs.stream().collect(Collectors.groupingBy(grouping)).values()) {
        if (isOneHistory(group)) {
          group.forEach(each -> parts.computeIfAbsent(each.file(), _ -> reason(each, group)));
        }
      }
    }
    return parts;
  }

  private static boolean isOneHistory(List<Log> group) {
    if (areDisjoint(group, Log::keys)) {
      return false;
    }
    if (areNumberedClients(group)) {
      return true;
    }
    boolean namesClients = group.stream().noneMatch(each -> each.clients().isEmpty());
    boolean differ = areDisjoint(group, Log::clients);
    boolean areTimed = group.stream().allMatch(Log::isTimed);
    if (group.stream().allMatch(Log::isSequential)) {
      return (differ && (namesClients || areTimed)) || areNamedAfterClients(group);
    }
    return differ && namesClients && areTimed && overlap(group);
  }

  private static boolean areDisjoint(List<Log> group, Function<Log, Set<?>> part) {
    Set<@Nullable Object> seen = new HashSet<>();
    return group.stream().flatMap(each -> part.apply(each).stream()).allMatch(seen::add);
  }

  /** Each client may call itself process 0. */
  private static boolean areNamedAfterClients(List<Log> group) {
    return group.stream()
        .allMatch(each -> each.clients().size() < 2 && CLIENT_WORD.matcher(each.name()).find());
  }

  /** As in {@code client-1/history.jsonl}. Each client may number its threads from 0. */
  private static boolean areNumberedClients(List<Log> group) {
    return group.stream().allMatch(each -> !each.clientInPath().isEmpty())
        && areDisjoint(group, each -> Set.of(each.clientInPath()));
  }

  private static boolean overlap(List<Log> group) {
    List<Log> byStart = group.stream().sorted(Comparator.comparingLong(Log::fromNs)).toList();
    for (int i = 1; i < byStart.size(); i++) {
      if (byStart.get(i).fromNs() <= byStart.get(i - 1).toNs()) {
        return true;
      }
    }
    return false;
  }

  private static String reason(Log log, List<Log> group) {
    Log other = group.get(group.getFirst().equals(log) ? 1 : 0);
    return String.format(
        "this file and %s seem to be the logs of different clients of one system; %spass --join,"
            + " or check them one at a time if they are independent",
        other.file(),
        group.stream().allMatch(Log::isTimed)
            ? "if their times come from one clock, "
            : "give all events times from one clock and ");
  }
}
