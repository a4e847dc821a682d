package io.quorate.ovs.mininet;

import io.quorate.base.file.Units;
import io.quorate.fabric.Link;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.Shell;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a {@code TCLink} has set on an interface.
 *
 * @param delayNs 0 for none
 * @param jitterNs netem draws each frame's delay evenly, up to this far from {@code delayNs}
 * @param bitsPerSecond 0 for no limit
 * @param burstBytes what may leave at once; 0 if the interface is not shaped
 * @param queueFrames the frames that may wait or be delayed
 * @param lossPercent as {@code tc} writes it; empty for none
 */
public record Shaping(
    long delayNs,
    long jitterNs,
    long bitsPerSecond,
    int burstBytes,
    int queueFrames,
    String lossPercent) {

  /** The limit of netem, and the length of a veth's queue. */
  public static final int QUEUE_FRAMES_DEFAULT = 1_000;

  private static final int QUEUE_FRAMES_MAX = 1_000_000;

  static final Shaping NONE = new Shaping(0, 0, 0, 0, QUEUE_FRAMES_DEFAULT, "");

  private static final String TIME = "([0-9.e+]+)(ns|us|ms|s)\\b";
  private static final String SIZE = "([0-9.]+)(b|Kb|Mb)\\b";
  private static final Pattern DELAY = Pattern.compile(" delay " + TIME);
  private static final Pattern JITTER = Pattern.compile(" delay \\S+ +" + TIME);
  private static final Pattern RATE = Pattern.compile(" (?:rate|m2) ([0-9.]+)([KMG]?)bit\\b");
  private static final Pattern LOSS = Pattern.compile(" loss ([0-9.]+)%");

  /** Of htb's two buckets, that of the ceiling is the smaller one. */
  private static final Pattern BURST = Pattern.compile("(?: cburst|qdisc tbf .* burst) " + SIZE);

  private static final Pattern LIMIT = Pattern.compile("qdisc (?:netem|pfifo) .* limit ([0-9]+)()");
  private static final Pattern DEVICE_QUEUE = Pattern.compile(" direct_qlen ([0-9]+)()");
  private static final Pattern WAIT = Pattern.compile("qdisc tbf .* lat " + TIME);

  /** The queue of tbf holds bytes, and a fabric's holds frames. This is a usual Paxos message. */
  private static final int USUAL_FRAME_BYTES = 128;

  /** A fabric file gives two unshaped host links in a row this latency. */
  private static final long UNSHAPED_NS_MAX = 40_000;

  /** What a new host link needs to be like the described one, of whose delay a relay adds some. */
  static Shaping of(Link link, long relayedNs) {
    long delayNs = link.latency().meanNs() - relayedNs;
    boolean isShaped = link.burstBytes() > 0;
    return new Shaping(
        delayNs > UNSHAPED_NS_MAX ? delayNs : 0,
        link.latency().meanNs() - link.latency().minNs(),
        isShaped ? link.bitsPerSecond() : 0,
        link.burstBytes(),
        isShaped ? link.queueFrames() : QUEUE_FRAMES_DEFAULT,
        link.loss() == 0 ? "" : BigDecimal.valueOf(link.loss()).movePointRight(2).toPlainString());
  }

  /** The link's keys in a fabric file, each after a comma. A longer measured delay counts. */
  public String keys(long measuredNs) {
    long steadyNs = Math.max(delayNs, measuredNs);
    StringBuilder keys = new StringBuilder();
    if (jitterNs > delayNs) {
      // A negative draw is no delay. This span has the same mean.
      double longestNs = (double) (delayNs + jitterNs);
      keys.append(
          ", latency: " + Units.times(0, (long) (longestNs * longestNs / 2 / (double) jitterNs)));
    } else if (jitterNs > 0) {
      keys.append(", latency: " + Units.times(delayNs - jitterNs, delayNs + jitterNs));
    } else if (steadyNs > 0) {
      keys.append(", latency: " + Units.time(steadyNs));
    }
    if (burstBytes > 0) {
      keys.append(", bandwidth: " + Units.bandwidth(bitsPerSecond));
      keys.append(", burst: " + burstBytes + " bytes, queue: " + queueFrames + " frames");
    }
    return keys + (lossPercent.isEmpty() ? "" : ", loss: " + lossPercent + "%");
  }

  /** The commands that shape an interface with the disciplines that a {@code TCLink} uses. */
  String script(String device) {
    String add = " add dev " + device;
    String netem =
        (delayNs == 0 ? "" : " delay " + delayNs / 1_000 + "us")
            + (delayNs == 0 || jitterNs == 0 ? "" : " " + jitterNs / 1_000 + "us")
            + (lossPercent.isEmpty() ? "" : " loss " + lossPercent + "%");
    StringBuilder script = new StringBuilder();
    if (bitsPerSecond > 0) {
      script.append("tc qdisc" + add + " root handle 5: htb default 1\n");
      script.append("tc class" + add + " parent 5: classid 5:1 htb rate " + bitsPerSecond + "bit");
      script.append(" burst " + burstBytes + " cburst " + burstBytes + "\n");
    }
    if (!netem.isEmpty() || queueFrames != QUEUE_FRAMES_DEFAULT) {
      String parent = bitsPerSecond > 0 ? " parent 5:1" : " root";
      String kind = netem.isEmpty() ? " pfifo" : " netem" + netem; // Some kernels have no netem.
      script.append("tc qdisc" + add + parent + kind + " limit " + queueFrames + "\n");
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
    long bitsPerSecond = most(RATE, shown).orElse(0);
    OptionalLong limit = most(LIMIT, shown);
    if (bitsPerSecond == 0 && limit.isEmpty()) {
      return NONE;
    }
    long burstBytes = Math.max(1, most(BURST, shown).orElse(0));
    OptionalLong waitNs = most(WAIT, shown);
    long frames = most(DEVICE_QUEUE, shown).orElse(QUEUE_FRAMES_DEFAULT);
    if (waitNs.isPresent()) {
      long bytes = burstBytes + (long) ((double) bitsPerSecond * (double) waitNs.getAsLong() / 8e9);
      frames = bytes / USUAL_FRAME_BYTES;
    }
    Matcher loss = LOSS.matcher(shown);
    return new Shaping(
        most(DELAY, shown).orElse(0),
        most(JITTER, shown).orElse(0),
        bitsPerSecond,
        (int) burstBytes,
        Math.clamp(limit.orElse(frames), 1, QUEUE_FRAMES_MAX),
        loss.find() ? loss.group(1) : "");
  }

  private static OptionalLong most(Pattern numberAndUnit, String shown) {
    return numberAndUnit.matcher(shown).results().mapToLong(Shaping::scaled).max();
  }

  private static long scaled(MatchResult numberAndUnit) {
    long factor =
        switch (numberAndUnit.group(2)) {
          case "us", "K" -> 1_000;
          case "ms", "M" -> 1_000_000;
          case "s", "G" -> 1_000_000_000;
          case "Kb" -> 1 << 10;
          case "Mb" -> 1 << 20;
          default -> 1;
        };
    return new BigDecimal(numberAndUnit.group(1)).multiply(BigDecimal.valueOf(factor)).longValue();
  }
}
