package io.quorate.fabric.sim;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedMoment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Records the moments of a run, and notifies a listener of those it awaits. */
final class Moments {

  /** Beyond so many moments, only the beginnings of faults are logged. */
  private static final int LOGGED_MAX = 10_000;

  /** Is told of a moment that was awaited, when it comes. */
  interface Listener {
    void reached(Moment moment);
  }

  private final LongSupplier nowNs;
  private final Listener listener;
  private final List<TimedMoment> log = new ArrayList<>();

  /** How often each member has become leader, keyed by its first such moment. */
  private final Map<Moment, Integer> led = new LinkedHashMap<>();

  /** Slots that are decided, by group. */
  private final Map<Integer, Long> decided = new LinkedHashMap<>();

  /** The descriptions of the faults, each with a blank after it. */
  private final List<String> begun = new ArrayList<>();

  private final List<String> ended = new ArrayList<>();

  /** Those that are awaited, and when they came. */
  private final Map<Moment, @Nullable Long> awaited = new LinkedHashMap<>();

  Moments(LongSupplier nowNs, Listener listener) {
    this.nowNs = nowNs;
    this.listener = listener;
  }

  /** Waits for a moment; the listener is told at once if it has come. */
  void await(Moment moment) {
    if (!awaited.containsKey(moment)) {
      awaited.put(moment, null);
      settle();
    }
  }

  /** When an awaited moment came; null if it has not yet. */
  @Nullable Long cameNs(Moment moment) {
    return awaited.get(moment);
  }

  void led(int group, String member) {
    int times = led.merge(new Moment.Leads(group, member, 1), 1, Integer::sum);
    happened(new Moment.Leads(group, member, times));
  }

  void decided(int group, long slot) {
    if (slot >= decided.getOrDefault(group, 0L)) {
      decided.put(group, slot + 1);
      happened(new Moment.Decided(group, slot));
    }
  }

  void begun(Fault fault) {
    String words = fault.describe();
    begun.add(words + " ");
    happened(new Moment.Begins(words, count(begun, words)));
  }

  void ended(Fault fault) {
    String words = fault.describe();
    ended.add(words + " ");
    happened(new Moment.Ends(words, count(ended, words)));
  }

  /** Those that came, in their order. */
  List<TimedMoment> log() {
    return List.copyOf(log);
  }

  private void happened(Moment moment) {
    if (log.size() < LOGGED_MAX || moment instanceof Moment.Begins) {
      log.add(new TimedMoment(nowNs.getAsLong(), moment));
    }
    if (!awaited.isEmpty()) {
      settle();
    }
  }

  private void settle() {
    for (Map.Entry<Moment, @Nullable Long> each : awaited.entrySet()) {
      if (each.getValue() == null && hasCome(each.getKey())) {
        each.setValue(nowNs.getAsLong());
        listener.reached(each.getKey());
      }
    }
  }

  private boolean hasCome(Moment moment) {
    return switch (moment) {
      case Moment.Leads(int group, String member, int times) ->
          led.getOrDefault(new Moment.Leads(group, member, 1), 0) >= times;
      case Moment.Decided(int group, long slot) -> decided.getOrDefault(group, 0L) > slot;
      case Moment.Begins(String words, int times) -> count(begun, words) >= times;
      case Moment.Ends(String words, int times) -> count(ended, words) >= times;
    };
  }

  private static int count(List<String> faults, String words) {
    String start = words + " ";
    return (int) faults.stream().filter(fault -> fault.startsWith(start)).count();
  }
}
