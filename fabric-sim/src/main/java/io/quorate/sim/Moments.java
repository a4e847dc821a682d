package io.quorate.sim;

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

  /** A listener for events in a simulation, such as an election, that can start or end a fault. */
  interface Listener {
    void reached(List<Moment> moments);
  }

  private final LongSupplier nowNs;
  private final Listener listener;
  private final List<TimedMoment> log = new ArrayList<>();

  /** How often each member has become leader, keyed by its first such moment. */
  private final Map<Moment, Integer> led = new LinkedHashMap<>();

  /** Slots that are decided, by group. */
  private final Map<Integer, Long> decided = new LinkedHashMap<>();

  /**
   * Two descriptions of a fault: one with roles such as {@code leader}, and one with the members'
   * names. Each ends with a space, so that a search by prefix matches only whole words.
   */
  private record Described(String written, String played) {}

  /**
   * For each event that has triggered a fault and was specified with a role, such as {@code
   * leader}: the same event, specified with the name of the member that had the role.
   */
  private final Map<Moment, Moment> renamed = new LinkedHashMap<>();

  private final List<Described> begun = new ArrayList<>();
  private final List<Described> ended = new ArrayList<>();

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
      settle(moment);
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

  void begun(Fault written, Fault played) {
    String words = played.describe();
    begun.add(new Described(written.describe() + " ", words + " "));
    happened(new Moment.Begins(words, count(begun, words)));
  }

  void ended(Fault written, Fault played) {
    String words = played.describe();
    ended.add(new Described(written.describe() + " ", words + " "));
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
      settle(moment);
    }
  }

  private void settle(Moment latest) {
    List<Moment> reached = new ArrayList<>();
    for (Map.Entry<Moment, @Nullable Long> each : awaited.entrySet()) {
      if (each.getValue() == null && hasCome(each.getKey())) {
        each.setValue(nowNs.getAsLong());
        reached.add(each.getKey());
        if (countsRoles(each.getKey())) {
          renamed.put(each.getKey(), latest);
        }
      }
    }
    if (!reached.isEmpty()) {
      listener.reached(reached);
    }
  }

  /**
   * Returns the event that triggers a fault, with members' names in place of roles such as {@code
   * leader}. When the run is repeated, the returned trigger fires at the same instant.
   */
  @Nullable Moment withoutRoles(@Nullable Moment trigger) {
    return renamed.getOrDefault(trigger, trigger);
  }

  private boolean countsRoles(Moment moment) {
    return switch (moment) {
      case Moment.Begins(String words, int _) -> matchesARole(words);
      case Moment.Ends(String words, int _) -> matchesARole(words);
      case Moment.Leads _, Moment.Decided _, Moment.Resolved _ -> false;
    };
  }

  private boolean matchesARole(String words) {
    String start = words + " ";
    return begun.stream()
        .anyMatch(each -> each.written.startsWith(start) && !each.played.startsWith(start));
  }

  private boolean hasCome(Moment moment) {
    return switch (moment) {
      case Moment.Leads(int group, String member, int times) ->
          led.getOrDefault(new Moment.Leads(group, member, 1), 0) >= times;
      case Moment.Decided(int group, long slot) -> decided.getOrDefault(group, 0L) > slot;
      case Moment.Begins(String words, int times) -> count(begun, words) >= times;
      case Moment.Ends(String words, int times) -> count(ended, words) >= times;
      case Moment.Resolved _ -> false;
    };
  }

  private static int count(List<Described> faults, String words) {
    String start = words + " ";
    return (int)
        faults.stream()
            .filter(each -> each.written.startsWith(start) || each.played.startsWith(start))
            .count();
  }
}
