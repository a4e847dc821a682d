package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.ProgramLine;
import io.quorate.base.file.Units;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * A YAML mapping built in code. The file reader validates it, so files and builders have the same
 * rules.
 */
abstract class Draft {

  private final ProgramLine begun = here();
  private final SequencedMap<String, Entry> fields = new LinkedHashMap<>();

  /** The line of the program that calls a method of a builder. */
  static ProgramLine here() {
    return ProgramLine.calling(type -> Draft.class.isAssignableFrom(type) || type == Fabric.class);
  }

  final Entry table() {
    return table(new LinkedHashMap<>());
  }

  /** With fields that this builder does not keep. */
  final Entry table(SequencedMap<String, Entry> more) {
    SequencedMap<String, Entry> all = new LinkedHashMap<>(fields);
    all.putAll(more);
    return begun.table(all);
  }

  final void put(String key, Entry value) {
    fields.put(key, value);
  }

  final void put(String key, String value) {
    put(key, here().text(value));
  }

  final void put(String key, long value) {
    put(key, Long.toString(value));
  }

  final void put(String key, Duration time) {
    put(key, text(time));
  }

  final void put(String key, List<String> values) {
    put(key, texts(values));
  }

  final void put(String key, Latency latency) {
    put(key, entry(latency));
  }

  final void putShare(String key, double share) {
    put(key, isPrintable(share) ? Units.probability(share) : Double.toString(share));
  }

  static Entry texts(List<String> values) {
    ProgramLine here = here();
    return here.list(values.stream().map(here::text).toList());
  }

  /** Clamps a duration that would overflow, so that the reader refuses it as too long. */
  static String text(Duration time) {
    Duration longest = Duration.ofNanos(Long.MAX_VALUE);
    return text(time.compareTo(longest) > 0 ? Long.MAX_VALUE : time.toNanos());
  }

  private static String text(long ns) {
    return ns < 0 ? ns + "ns" : Units.time(ns);
  }

  private static boolean isPrintable(double share) {
    return Double.isFinite(share) && share >= 0;
  }

  private static Entry entry(Latency latency) {
    Latency drawn = latency instanceof Latency.InOrder(Latency inner) ? inner : latency;
    return switch (drawn) {
      case Latency.Normal normal ->
          shaped("normal", latency, "deviation", text(normal.deviationNs()));
      case Latency.Exponential _ -> shaped("exponential", latency);
      case Latency.Constant _, Latency.Uniform _, Latency.InOrder _ ->
          here().text(LinkFields.text(latency));
    };
  }

  private static Entry shaped(String shape, Latency latency, String... more) {
    List<String> words = new ArrayList<>(List.of("shape", shape));
    words.addAll(List.of("mean", text(latency.meanNs()), "min", text(latency.minNs())));
    words.addAll(List.of(more));
    if (latency instanceof Latency.InOrder) {
      words.addAll(List.of("in-order", "yes"));
    }
    ProgramLine here = here();
    SequencedMap<String, Entry> fields = new LinkedHashMap<>();
    for (int i = 0; i < words.size(); i += 2) {
      fields.put(words.get(i), here.text(words.get(i + 1)));
    }
    return here.table(fields);
  }
}
