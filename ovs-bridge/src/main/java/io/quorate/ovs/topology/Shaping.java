package io.quorate.ovs.topology;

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
