package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonKey;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * What the fast path of a switch has done since its process started.
 *
 * @param messages the ACCEPTs and LEARNs of its member, one for each receiver
 * @param obstacle why a member has no fast path; otherwise empty
 */
public record FastPathStatus(long messages, @JsonKey("by-kernel") long byKernel, String obstacle) {

  /** The sum over these switches. */
  public static FastPathStatus of(Collection<ProcessStatus> processes) {
    List<FastPathStatus> all =
        processes.stream().map(ProcessStatus::fastPath).filter(Objects::nonNull).toList();
    long messages = all.stream().mapToLong(FastPathStatus::messages).sum();
    long byKernel = all.stream().mapToLong(FastPathStatus::byKernel).sum();
    String obstacles =
        all.stream()
            .map(FastPathStatus::obstacle)
            .filter(each -> !each.isEmpty())
            .distinct()
            .collect(Collectors.joining("; "));
    return new FastPathStatus(messages, byKernel, obstacles);
  }

  /** The kernel's share, or why there is none. */
  public String describe() {
    if (messages == 0) {
      return obstacle.isEmpty() ? "no proposal or vote yet" : "none (" + obstacle + ")";
    }
    return String.format(
        Locale.ROOT,
        "the kernel sent %s%% of %,d proposals and votes%s",
        100 * byKernel / messages,
        messages,
        obstacle.isEmpty() ? "" : "; some members have none (" + obstacle + ")");
  }
}
