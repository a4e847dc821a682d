package io.quorate.fabric.run;

import io.quorate.check.history.Event;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.scenario.ClientWait;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Fail-over times, as clients saw them: after each loss of a leader, the longest that a client
 * waited for an answer, until the next loss or fault. A fault that costs no leader counts too if a
 * client waits for longer than an election timeout. One wait counts once.
 *
 * @param timesNs virtual nanoseconds, ascending
 */
public record FailOvers(List<Long> timesNs) {

  public static final FailOvers NONE = new FailOvers(List.of());

  public FailOvers {
    timesNs = List.copyOf(timesNs);
  }

  /**
   * Of one run.
   *
   * @param lossesNs when a leader stopped to lead
   * @param history what clients asked and were told, and when faults began
   */
  static FailOvers of(List<Long> lossesNs, History history, PaxosGroup group) {
    long electionNs = group.electionTicksMax() * group.tickNs();
    // By the time of each loss or fault, the shortest wait that counts after it.
    TreeMap<Long, Long> marks = new TreeMap<>();
    List<ClientWait> waits =
        ClientWait.in(
            history,
            0,
            (timeNs, _, begins) -> {
              if (begins) {
                marks.put(timeNs, electionNs);
              }
            });
    lossesNs.forEach(lossNs -> marks.put(lossNs, 0L));
    Map<Long, ClientWait> longest = new TreeMap<>();
    for (ClientWait wait : waits) {
      long firstNs = Objects.requireNonNullElse(marks.floorKey(wait.fromNs()), wait.fromNs());
      for (Map.Entry<Long, Long> mark : marks.subMap(firstNs, wait.toNs()).entrySet()) {
        if (wait.ns() > mark.getValue()) {
          longest.merge(mark.getKey(), wait, (one, other) -> one.ns() >= other.ns() ? one : other);
        }
      }
    }
    return new FailOvers(
        longest.values().stream().distinct().map(ClientWait::ns).sorted().toList());
  }

  /** True if a request stayed open, and none that was sent after the last loss got an answer. */
  static boolean neverEnds(List<Long> lossesNs, History history) {
    boolean isAnyOpen = false;
    for (int id = 0; id < history.size() && !lossesNs.isEmpty(); id++) {
      Operation each = history.operation(id);
      if (each.returnedAt() != History.NEVER && each.invokedNs() >= lossesNs.getLast()) {
        return false;
      }
      isAnyOpen |= each.returnedNs() == Event.NO_TIME;
    }
    return isAnyOpen;
  }

  public int count() {
    return timesNs.size();
  }

  /** The percentile; 0 if there was no fail-over. */
  public long percentileNs(int percent) {
    int index = Math.ceilDiv(count() * percent, 100) - 1;
    return timesNs.isEmpty() ? 0 : timesNs.get(Math.max(0, index));
  }

  /** The longest; 0 if there are none. */
  public long maxNs() {
    return percentileNs(100);
  }
}
