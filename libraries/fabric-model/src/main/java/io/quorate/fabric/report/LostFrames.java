package io.quorate.fabric.report;

import io.quorate.fabric.link.DropReason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the frames that a run has lost, by cause and place. Not thread-safe. */
public final class LostFrames {

  private static final int PLACES_SHOWN = 3;

  /** Begins the keys of {@link #entries}. */
  private static final String KEY = "frames lost: ";

  /** Why a frame was lost. Its JSON key is its name in lower case, with hyphens. */
  public enum Cause {
    LINK_QUEUE("in a full queue of a link"),
    LINK_LOSS("by the loss of a link"),
    FAULT("by a fault's loss or partition"),
    LINK_DOWN("on a link that was down"),
    MTU("as too long for the MTU"),
    SWITCH_DOWN("at a switch that was down or paused"),
    TABLES("in the flow tables"),
    SWITCH_QUEUE("in a full queue of a switch's process"),
    HOST_QUEUE("in a full queue of a host"),
    HOST("at a host, as damaged or undeliverable"),
    /** Only live: Open vSwitch or the link emulator has not read a frame in time. */
    PORT_QUEUE("in a full queue of a port"),
    /** Only live: the kernel does not say why. */
    INTERFACE("at an interface that did not take them"),
    /** Only attached: {@code tc} has one count for its queue and its loss. */
    TRAFFIC_CONTROL("by the queue or loss of tc");

    private final String words;

    Cause(String words) {
      this.words = words;
    }

    public static Cause of(DropReason reason) {
      return switch (reason) {
        case TOO_LONG -> MTU;
        case NO_CARRIER, CARRIER_LOST -> LINK_DOWN;
        case QUEUE_FULL -> LINK_QUEUE;
        case BLOCKED, FAULT_LOSS -> FAULT;
        case LINK_LOSS -> LINK_LOSS;
        case NODE_DOWN -> SWITCH_DOWN;
      };
    }

    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private String key() {
      return KEY + word() + ": ";
    }
  }

  /** Only counts above 0. */
  private final Map<String, Long> counts = new TreeMap<>();

  /** Reads {@link #entries}, which may stand among others. */
  public static LostFrames in(Map<String, Long> entries) {
    LostFrames lost = new LostFrames();
    entries.forEach((key, count) -> lost.count(key, key.startsWith(KEY) ? count : 0));
    return lost;
  }

  /** The entries that {@link #in} does not read. */
  public static Map<String, Long> othersIn(Map<String, Long> entries) {
    Map<String, Long> others = new TreeMap<>(entries);
    others.keySet().removeIf(key -> key.startsWith(KEY));
    return others;
  }

  /** {@code place} is a node's name, or {@code A->B} for one direction of a link. */
  public void add(Cause cause, String place, long frames) {
    count(cause.key() + place, frames);
  }

  public void addAll(LostFrames others) {
    others.counts.forEach(this::count);
  }

  private void count(String key, long frames) {
    if (frames > 0) {
      counts.merge(key, frames, Long::sum);
    }
  }

  /** What was lost after an earlier reading. A counter that has fallen has begun anew. */
  public LostFrames since(LostFrames before) {
    LostFrames later = new LostFrames();
    counts.forEach((key, now) -> {
      long then = before.counts.getOrDefault(key, 0L);
      later.count(key, now < then ? now : now - then);
    });
    return later;
  }

  /** A count for each cause and place, like {@code frames lost: link-queue: C->T1}. */
  public Map<String, Long> entries() {
    return new TreeMap<>(counts);
  }

  public long total() {
    return sum(counts);
  }

  /** The frames that were lost by one cause, by their place. */
  public Map<String, Long> by(Cause cause) {
    Map<String, Long> places = new TreeMap<>();
    counts.forEach((key, count) -> {
      if (key.startsWith(cause.key())) {
        places.put(key.substring(cause.key().length()), count);
      }
    });
    return places;
  }

  /** A text for each cause that occurred, with its worst places. The JSON is there in any case. */
  public Line line() {
    List<String> texts = new ArrayList<>();
    Map<String, Long> byCause = new LinkedHashMap<>();
    for (Cause cause : Cause.values()) {
      Map<String, Long> places = by(cause);
      if (!places.isEmpty()) {
        byCause.put(cause.word(), sum(places));
        texts.add(sum(places) + " " + cause.words + ": " + worst(places));
      }
    }
    return Line.each(Label.FRAMES_LOST, texts)
        .with("frames-lost", total())
        .with("frames-lost-by-cause", byCause);
  }

  private static String worst(Map<String, Long> places) {
    int more = places.size() - PLACES_SHOWN;
    return places.entrySet().stream()
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .limit(PLACES_SHOWN)
            .map(each -> each.getKey() + (places.size() == 1 ? "" : " (" + each.getValue() + ")"))
            .collect(Collectors.joining(", "))
        + (more > 0 ? " and " + Line.counted(more, "other place") : "");
  }

  private static long sum(Map<String, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }
}
