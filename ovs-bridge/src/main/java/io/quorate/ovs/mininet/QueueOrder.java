package io.quorate.ovs.mininet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether an interface's traffic control sends each frame at most once, and in order. It
 * reads what {@code tc} shows of that interface, and then what {@code tc monitor} reports.
 */
final class QueueOrder {

  /** Without filters, these put all of a switch's requests into one queue. */
  private static final List<String> IN_ORDER =
      List.of(
          "noqueue",
          "pfifo",
          "bfifo",
          "pfifo_head_drop",
          "pfifo_fast",
          "prio",
          "htb",
          "hfsc",
          "tbf",
          "red",
          "codel",
          "pie",
          "netem");

  /** These only hold filters, and have no queue. */
  private static final List<String> HOOKS = List.of("clsact", "ingress");

  private static final Pattern QDISC =
      Pattern.compile("(?:(deleted) |added |replaced )?qdisc (\\S+) (\\S+) .*");
  private static final Pattern FILTER =
      Pattern.compile("(?:added |replaced )?filter (?!.*\\b(?:ingress|egress|parent ffff:)).*");
  private static final Pattern DISORDER = Pattern.compile(" (reorder|duplicate) ");

  private final boolean isSteered;

  /** By the handle of each netem. */
  private final Map<String, Long> delaysNs = new HashMap<>();

  /** {@code isSteered} is true if one processor receives all that the interface sends. */
  QueueOrder(boolean isSteered) {
    this.isSteered = isSteered;
  }

  /** Takes a line of {@code tc}, and returns what in it can change the order. */
  Optional<String> disorderIn(String line) {
    Matcher qdisc = QDISC.matcher(line);
    if (FILTER.matcher(line).matches()) {
      return Optional.of("a filter that sorts frames into queues");
    } else if (!qdisc.matches() || HOOKS.contains(qdisc.group(2))) {
      return Optional.empty();
    } else if (qdisc.group(1) != null) {
      // Frames are lost with their queue, which does no harm.
      delaysNs.keySet().removeIf(each -> line.contains(" root ") || each.equals(qdisc.group(3)));
      return Optional.empty();
    }
    String kind = qdisc.group(2);
    if (!IN_ORDER.contains(kind)) {
      return Optional.of("the queueing discipline " + kind);
    } else if (!isSteered && !kind.equals("noqueue")) {
      return Optional.of(kind + " on a machine that does not let Quorate set rps_cpus");
    }
    return kind.equals("netem") ? disorderOfNetem(qdisc.group(3), line) : Optional.empty();
  }

  private Optional<String> disorderOfNetem(String handle, String line) {
    Shaping shaping = Shaping.parse(line);
    Long beforeNs = delaysNs.put(handle, shaping.delayNs());
    Matcher option = DISORDER.matcher(line);
    if (shaping.jitterNs() > 0) {
      return Optional.of("jitter");
    } else if (option.find()) {
      return Optional.of("netem's option " + option.group(1));
    }
    return beforeNs != null && shaping.delayNs() < beforeNs
        ? Optional.of("a delay that was shortened in place")
        : Optional.empty();
  }
}
