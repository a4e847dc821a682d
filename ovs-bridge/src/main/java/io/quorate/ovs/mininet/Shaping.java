package io.quorate.ovs.mininet;

import io.quorate.fabric.Link;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a {@code TCLink} has set on an interface.
 *
 * @param delayNs 0 for none
 * @param bitsPerSecond 0 for no limit
 * @param lossPercent as {@code tc} writes it; empty for none
 */
record Shaping(long delayNs, long bitsPerSecond, String lossPercent) {

  static final Shaping NONE = new Shaping(0, 0, "");

  private static final Pattern DELAY = Pattern.compile(" delay ([0-9.e+]+)(us|ms|s)\\b");
  private static final Pattern RATE = Pattern.compile(" (?:rate|m2) ([0-9.]+)([KMG]?)bit\\b");
  private static final Pattern LOSS = Pattern.compile(" loss ([0-9.]+)%");

  /** A fabric file gives two unshaped host links in a row this latency, and this bandwidth. */
  private static final long UNSHAPED_NS_MAX = 40_000;

  private static final long UNSHAPED_BITS_PER_SECOND = 1_000_000_000;

  /** What a new host link needs to be like the described one, of whose delay a relay adds some. */
  static Shaping of(Link link, long relayedNs) {
    long delayNs = AttachedVariant.latencyNs(link) - relayedNs;
    return new Shaping(
        delayNs > UNSHAPED_NS_MAX ? delayNs : 0,
        link.bitsPerSecond() == UNSHAPED_BITS_PER_SECOND ? 0 : link.bitsPerSecond(),
        link.loss() == 0 ? "" : BigDecimal.valueOf(link.loss()).movePointRight(2).toPlainString());
  }

  /** The commands that shape an interface with the disciplines that a {@code TCLink} uses. */
  String script(String device) {
    String add = " add dev " + device;
    String netem =
        (delayNs == 0 ? "" : " delay " + delayNs / 1_000 + "us")
            + (lossPercent.isEmpty() ? "" : " loss " + lossPercent + "%");
    StringBuilder script = new StringBuilder();
    if (bitsPerSecond > 0) {
      script.append("tc qdisc" + add + " root handle 5: htb default 1\n");
      script.append(
          "tc class"
              + add
              + " parent 5: classid 5:1 htb rate "
              + bitsPerSecond
              + "bit burst 15k\n");
    }
    if (!netem.isEmpty()) {
      String parent = bitsPerSecond > 0 ? " parent 5:1" : " root";
      script.append("tc qdisc" + add + parent + " netem" + netem + "\n");
    }
    return script.toString();
  }

  static Shaping read(Shell shell, Path namespace, NetworkInterface end) {
    if (!end.shaped()) {
      return NONE;
    }
    String commands = "qdisc show dev %1$s\nclass show dev %1$s\n".formatted(end.name());
    return parse(shell.attemptIn(namespace, commands, "tc -batch -").output());
  }

  /**
   * Reads what {@code tc} shows of an interface's queueing disciplines and classes. The fastest
   * class counts, because the others are queues within it.
   */
  static Shaping parse(String shown) {
    Matcher delay = DELAY.matcher(shown);
    Matcher loss = LOSS.matcher(shown);
    return new Shaping(
        delay.find() ? scaled(delay) : 0,
        RATE.matcher(shown).results().mapToLong(Shaping::scaled).max().orElse(0),
        loss.find() ? loss.group(1) : "");
  }

  private static long scaled(MatchResult numberAndUnit) {
    int digits =
        switch (numberAndUnit.group(2)) {
          case "us", "K" -> 3;
          case "ms", "M" -> 6;
          case "s", "G" -> 9;
          default -> 0;
        };
    return new BigDecimal(numberAndUnit.group(1)).movePointRight(digits).longValue();
  }
}
