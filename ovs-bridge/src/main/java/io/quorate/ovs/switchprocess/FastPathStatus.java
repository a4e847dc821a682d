package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonKey;
import io.quorate.fabric.fastpath.FastPathCounts;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What the fast path of a switch has done since its process started; see {@link FastPathCounts}.
 *
 * @param obstacle why a member or an edge has no fast path; otherwise empty
 */
public record FastPathStatus(
    long requests,
    long ordered,
    long answered,
    long fed,
    @JsonKey("for-hosts") long forHosts,
    String obstacle) {

  /** Begins the description of a fast path that has seen requests. */
  public static final String USED = "the kernel ordered";

  static FastPathStatus of(FastPathCounts counts, String obstacle) {
    return new FastPathStatus(
        counts.requests(),
        counts.ordered(),
        counts.answered(),
        counts.fed(),
        counts.forHosts(),
        obstacle);
  }

  /** The sum over these switches. */
  public static FastPathStatus of(Collection<ProcessStatus> processes) {
    List<FastPathStatus> all =
        processes.stream().map(ProcessStatus::fastPath).filter(Objects::nonNull).toList();
    return new FastPathStatus(
        all.stream().mapToLong(FastPathStatus::requests).sum(),
        all.stream().mapToLong(FastPathStatus::ordered).sum(),
        all.stream().mapToLong(FastPathStatus::answered).sum(),
        all.stream().mapToLong(FastPathStatus::fed).sum(),
        all.stream().mapToLong(FastPathStatus::forHosts).sum(),
        all.stream()
            .map(FastPathStatus::obstacle)
            .filter(each -> !each.isEmpty())
            .distinct()
            .collect(Collectors.joining("; ")));
  }

  /** The kernel's share, or why there is none. */
  public String describe() {
    if (requests == 0) {
      return obstacle.isEmpty() ? "no request yet" : "none (" + obstacle + ")";
    }
    return String.format(
        Locale.ROOT,
        "%s %s%% of %,d requests%s%s%s",
        USED,
        percent(ordered, requests),
        requests,
        answered == 0 ? "" : ", and answered " + percent(answered, requests) + "%",
        forHosts == 0 ? "" : "; it fed " + percent(fed, forHosts) + "% to the hosts",
        obstacle.isEmpty() ? "" : "; some switches have none (" + obstacle + ")");
  }

  /** A leader that has restarted has forgotten its count. */
  private static long percent(long part, long all) {
    return Math.min(100, 100 * part / all);
  }
}
