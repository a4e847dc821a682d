package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The properties of a link, as both a link and a host with its access link may give them. */
record LinkFields(
    Latency latency, long bitsPerSecond, int queueFrames, double loss, int burstBytes) {

  static final List<String> KEYS = List.of("latency", "bandwidth", "queue", "loss", "burst");

  /** Between switches, unless the file says otherwise: a data centre's distance. */
  static final LinkFields BETWEEN_SWITCHES =
      new LinkFields(new Latency.Constant(100_000), 10_000_000_000L, 256, 0, 0);

  /** Between a host and its switch, unless the file says otherwise. */
  static final LinkFields OF_HOST =
      new LinkFields(new Latency.Constant(20_000), 1_000_000_000L, 256, 0, 0);

  static final long LATENCY_NS_MAX = 60_000_000_000L;
  static final int QUEUE_FRAMES_MAX = 1_000_000;

  /** After a span, asks that no frame overtakes another. */
  static final String IN_ORDER = " in order";

  private static final int BURST_BYTES_MAX = 1 << 28;
  private static final List<String> SHAPES = List.of("normal", "exponential");

  static LinkFields of(Link link) {
    return new LinkFields(
        link.latency(), link.bitsPerSecond(), link.queueFrames(), link.loss(), link.burstBytes());
  }

  static LinkFields read(Fields fields, LinkFields defaults) {
    Entry latency = fields.get("latency");
    Entry bandwidth = fields.get("bandwidth");
    Entry queue = fields.get("queue");
    Entry loss = fields.get("loss");
    Entry burst = fields.get("burst");
    return new LinkFields(
        latency == null ? defaults.latency : latency(latency),
        bandwidth == null ? defaults.bitsPerSecond : Units.bitsPerSecond(bandwidth),
        queue == null
            ? defaults.queueFrames
            : (int) Units.count(queue, "frames", 1, QUEUE_FRAMES_MAX),
        loss == null ? defaults.loss : Units.probability(loss),
        burst == null ? defaults.burstBytes : (int) Units.bytes(burst, 1, BURST_BYTES_MAX));
  }

  /** A member sends each of a burst of requests to all others, which overflows a default queue. */
  LinkFields ofMember() {
    return queueFrames == OF_HOST.queueFrames && burstBytes == 0
        ? new LinkFields(latency, bitsPerSecond, Costs.QUEUE_MESSAGES, loss, 0)
        : this;
  }

  /** One link in place of this one and the next. The mean latency is exact. */
  LinkFields then(LinkFields next) {
    boolean isNextSlower =
        next.bitsPerSecond > 0 && (bitsPerSecond == 0 || next.bitsPerSecond < bitsPerSecond);
    LinkFields slower = isNextSlower ? next : this;
    return new LinkFields(
        latency instanceof Latency.Constant
            ? next.latency.plus(latency.meanNs())
            : latency.plus(next.latency.meanNs()),
        slower.bitsPerSecond,
        Math.min(queueFrames, next.queueFrames),
        loss + next.loss - loss * next.loss,
        slower.burstBytes);
  }

  Link link(String name, String a, String b, boolean backup, long bfdNs) {
    return new Link(
        name, a, b, latency, bitsPerSecond, queueFrames, loss, backup, bfdNs, burstBytes);
  }

  static Latency latency(Entry entry) {
    if (entry.isTable()) {
      Fields fields =
          entry.fields("a latency", List.of("shape", "mean", "deviation", "min", "in-order"));
      Entry inOrder = fields.get("in-order");
      Latency drawn = shaped(fields);
      return inOrder != null && inOrder.yesOrNo() ? new Latency.InOrder(drawn) : drawn;
    }
    String text = entry.text("a latency, like 100us or 80us..120us");
    boolean isInOrder = text.endsWith(IN_ORDER);
    String times = isInOrder ? text.substring(0, text.length() - IN_ORDER.length()) : text;
    if (!Units.isSpan(times)) {
      return new Latency.Constant(Units.timeNs(entry::bad, times, 0, LATENCY_NS_MAX));
    }
    Units.Span span = Units.timesNs(entry, times, 0, LATENCY_NS_MAX);
    Latency drawn = new Latency.Uniform(span.min(), span.max());
    return isInOrder ? new Latency.InOrder(drawn) : drawn;
  }

  /** What {@link #latency(Entry)} reads. */
  static String text(Latency latency) {
    return switch (latency) {
      case Latency.Constant(long delayNs) -> Units.time(delayNs);
      case Latency.Uniform(long minNs, long maxNs) -> Units.times(minNs, maxNs);
      case Latency.Normal(long meanNs, long deviationNs, long minNs) ->
          "{shape: normal, mean: %s, deviation: %s, min: %s}"
              .formatted(Units.time(meanNs), Units.time(deviationNs), Units.time(minNs));
      case Latency.Exponential(long minNs, long meanNs) ->
          "{shape: exponential, mean: %s, min: %s}"
              .formatted(Units.time(meanNs), Units.time(minNs));
      case Latency.InOrder(Latency.Uniform span) -> text(span) + IN_ORDER;
      case Latency.InOrder(Latency shape) -> text(shape).replace("}", ", in-order: yes}");
    };
  }

  private static Latency shaped(Fields fields) {
    Entry shape = fields.need("shape", "shape: normal");
    Entry mean = fields.need("mean", "mean: 100us");
    Entry min = fields.get("min");
    long meanNs = Units.timeNs(mean, 0, LATENCY_NS_MAX);
    long minNs = min == null ? 0 : Units.timeNs(min, 0, LATENCY_NS_MAX);
    if (min != null && minNs > meanNs) {
      throw min.bad("the minimum latency is above the mean", "lower min or raise mean");
    }
    return switch (shape.word("normal or exponential")) {
      case "normal" ->
          new Latency.Normal(
              meanNs,
              Units.timeNs(fields.need("deviation", "deviation: 10us"), 0, LATENCY_NS_MAX),
              minNs);
      case "exponential" -> exponential(minNs, meanNs, fields.key("deviation"));
      default ->
          throw shape.bad(
              "unknown shape " + Entry.quoted(shape.text("a shape")),
              "write one of " + String.join(", ", SHAPES));
    };
  }

  private static Latency exponential(long minNs, long meanNs, @Nullable Entry deviation) {
    if (deviation != null) {
      throw deviation.bad(
          "an exponential latency takes no deviation", "remove it, or write normal");
    }
    return new Latency.Exponential(minNs, meanNs);
  }
}
