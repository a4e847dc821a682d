package io.quorate.fabric.run;

import io.quorate.check.history.History;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Fail-over times: from the loss of a leader to the first answer to a later request. Losses after
 * the last request are not counted.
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
   * @param lossesNs when a leader stopped to lead, ascending
   * @param history what clients asked and were told
   */
  static FailOvers of(List<Long> lossesNs, History history) {
    if (lossesNs.isEmpty()) {
      return NONE;
    }
    ArrayDeque<Long> open = new ArrayDeque<>(lossesNs);
    Map<Integer, Long> invokedNs = new TreeMap<>();
    List<Long> timesNs = new ArrayList<>();
    history.forEachEvent(
        event -> {
          switch (event.type()) {
            case INVOKE -> invokedNs.put(event.process(), event.timeNs());
            case INFO -> {}
            case OK, FAIL -> {
              long askedNs = invokedNs.getOrDefault(event.process(), Long.MIN_VALUE);
              while (!open.isEmpty() && open.getFirst() <= askedNs) {
                timesNs.add(event.timeNs() - open.removeFirst());
              }
            }
          }
        },
        fault -> {});
    return new FailOvers(timesNs.stream().sorted().toList());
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
