package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The properties of a link, as both a link and a host with its access link may give them. */
record LinkFields(Latency latency, long bitsPerSecond, int queueFrames, double loss) {

  static final List<String> KEYS = List.of("latency", "bandwidth", "queue", "loss");

  /** Between switches, unless the file says otherwise: a data centre's distance. */
  static final LinkFields BETWEEN_SWITCHES =
      new LinkFields(new Latency.Constant(100_000), 10_000_000_000L, 256, 0);

  /** Between a host and its switch, unless the file says otherwise. */
  static final LinkFields OF_HOST =
      new LinkFields(new Latency.Constant(20_000), 1_000_000_000L, 256, 0);

  static final long LATENCY_NS_MAX = 60_000_000_000L;
  static final int QUEUE_FRAMES_MAX = 1_000_000;

  private static final List<String> SHAPES = List.of("normal", "exponential");

  static LinkFields of(Link link) {
    return new LinkFields(link.latency(), link.bitsPerSecond(), link.queueFrames(), link.loss());
  }

  static LinkFields read(Fields fields, LinkFields defaults) {
    Entry latency = fields.get("latency");
    Entry bandwidth = fields.get("bandwidth");
    Entry queue = fields.get("queue");
    Entry loss = fields.get("loss");
    return new LinkFields(
        latency == null ? defaults.latency : latency(latency),
        bandwidth == null ? defaults.bitsPerSecond : Units.bitsPerSecond(bandwidth),
        queue == null
            ? defaults.queueFrames
            : (int) Units.count(queue, "frames", 1, QUEUE_FRAMES_MAX),
        loss == null ? defaults.loss : Units.probability(loss));
  }

  /** A member sends each of a burst of requests to all others, which overflows a default queue. */
  LinkFields ofMember() {
    return queueFrames == OF_HOST.queueFrames
        ? new LinkFields(latency, bitsPerSecond, Costs.QUEUE_MESSAGES, loss)
        : this;
  }

  /** One link in place of this one and the next. The mean latency is exact. */
  LinkFields then(LinkFields next) {
    long slowest =
        LongStream.of(bitsPerSecond, next.bitsPerSecond).filter(each -> each > 0).min().orElse(0);
    return new LinkFields(
        latency instanceof Latency.Constant
            ? sum(next.latency, latency)
            : sum(latency, next.latency),
        slowest,
        Math.min(queueFrames, next.queueFrames),
        loss + next.loss - loss * next.loss);
  }

  /** The result has the shape of the first. */
  private static Latency sum(Latency first, Latency second) {
    long moreNs =
        switch (second) {
          case Latency.Constant(long delayNs) -> delayNs;
          case Latency.Uniform(long minNs, long maxNs) -> (minNs + maxNs) / 2;
          case Latency.Normal each -> each.meanNs();
          case Latency.Exponential each -> each.meanNs();
        };
    return switch (first) {
      case Latency.Constant(long delayNs) -> new Latency.Constant(delayNs + moreNs);
      case Latency.Uniform(long minNs, long maxNs) ->
          new Latency.Uniform(minNs + moreNs, maxNs + moreNs);
      case Latency.Normal(long meanNs, long deviationNs, long minNs) ->
          new Latency.Normal(meanNs + moreNs, deviationNs, minNs + moreNs);
      case Latency.Exponential(long minNs, long meanNs) ->
          new Latency.Exponential(minNs + moreNs, meanNs + moreNs);
    };
  }

  static Latency latency(Entry entry) {
    if (entry.isTable()) {
      return shaped(entry);
    }
    if (Units.isSpan(entry.text("a latency, like 100us or 80us..120us"))) {
      Units.Span span = Units.timesNs(entry, 0, LATENCY_NS_MAX);
      return new Latency.Uniform(span.min(), span.max());
    }
    return new Latency.Constant(Units.timeNs(entry, 0, LATENCY_NS_MAX));
  }

  private static Latency shaped(Entry entry) {
    Fields fields = entry.fields("a latency", List.of("shape", "mean", "deviation", "min"));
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
