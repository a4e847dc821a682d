package io.quorate.fabric.run;

import io.quorate.check.history.History;
import io.quorate.fabric.PaxosGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;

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

  /** A client's wait for an answer. It includes the waits for the requests just given up. */
  private record Wait(long fromNs, long toNs) {
    long ns() {
      return toNs - fromNs;
    }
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
    List<Wait> waits = waits(history, faultNs -> marks.put(faultNs, electionNs));
    lossesNs.forEach(lossNs -> marks.put(lossNs, 0L));
    Map<Long, Wait> longest = new TreeMap<>();
    for (Wait wait : waits) {
      long firstNs = Objects.requireNonNullElse(marks.floorKey(wait.fromNs()), wait.fromNs());
      for (Map.Entry<Long, Long> mark : marks.subMap(firstNs, wait.toNs()).entrySet()) {
        if (wait.ns() > mark.getValue()) {
          longest.merge(mark.getKey(), wait, (one, other) -> one.ns() >= other.ns() ? one : other);
        }
      }
    }
    return new FailOvers(longest.values().stream().distinct().map(Wait::ns).sorted().toList());
  }

  private static List<Wait> waits(History history, LongConsumer faultBegan) {
    List<Wait> waits = new ArrayList<>();
    Map<Integer, Wait> open = new TreeMap<>();
    history.forEachEvent(
        event -> {
          Wait before = open.remove(event.process());
          long nowNs = event.timeNs();
          Wait wait = before == null ? new Wait(nowNs, nowNs) : before;
          switch (event.type()) {
            case INVOKE -> open.put(event.process(), new Wait(nowNs - wait.ns(), nowNs));
            case INFO -> open.put(event.process(), new Wait(wait.fromNs(), nowNs));
            case OK, FAIL -> waits.add(new Wait(wait.fromNs(), nowNs));
          }
        },
        fault -> {
          if ("start".equals(fault.f())) {
            faultBegan.accept(fault.timeNs());
          }
        });
    waits.addAll(open.values());
    return waits;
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
