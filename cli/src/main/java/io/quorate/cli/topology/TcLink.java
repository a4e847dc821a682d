package io.quorate.cli.topology;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Units;
import io.quorate.ovs.mininet.Shaping;
import java.math.BigDecimal;
import java.util.Map;

/**
 * The parameters of Mininet's {@code TCLink}, which the P4 tutorials use too.
 *
 * @param where the source and the link, for messages
 * @param given {@code delay}, {@code jitter}, {@code bw}, {@code loss} and {@code max_queue_size}
 */
record TcLink(String where, Map<?, ?> given) {

  /** What htb lets pass at once, unless it is told otherwise. */
  private static final int BURST_BYTES = 1_600;

  private static final long DELAY_NS_MAX = 60_000_000_000L;

  /** The link's keys, as {@code attach} writes them. */
  String keys() {
    long delayNs = timeNs("delay");
    long bitsPerSecond = number("bw").movePointRight(6).longValue();
    int frames = number("max_queue_size").intValue();
    BigDecimal loss = number("loss");
    return new Shaping(
            delayNs,
            timeNs("jitter"),
            bitsPerSecond,
            bitsPerSecond > 0 || frames > 0 ? BURST_BYTES : 0,
            frames > 0 ? frames : Shaping.QUEUE_FRAMES_DEFAULT,
            loss.signum() > 0 ? loss.toPlainString() : "")
        .keys(0);
  }

  private String text(String key) {
    return given.get(key) == null ? "0" : String.valueOf(given.get(key)).strip();
  }

  private BigDecimal number(String key) {
    if (!text(key).matches("\\d{1,12}(\\.\\d*)?([eE]-?\\d)?")) {
      throw BadFile.whole(
          where, key + " " + Entry.quoted(text(key)) + " is no amount", "write a number, like 10");
    }
    return new BigDecimal(text(key));
  }

  /** For {@code tc}, a time without a unit is in microseconds. */
  private long timeNs(String key) {
    String time = text(key).replaceFirst("secs?$", "s").replaceFirst("\\d$", "$0us");
    return Units.timeNs(
        (problem, remedy) -> BadFile.whole(where, key + " " + problem, remedy),
        time,
        0,
        DELAY_NS_MAX);
  }
}
