package io.quorate.sim;

import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.Moment;
import io.quorate.fabric.fault.TimedMoment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
   * For each event that has triggered a fault and was specified with a role, such as {@code
   * leader}: the same event, specified with the name of the member that had the role.
   */
  private final Map<Moment, Moment> renamed = new LinkedHashMap<>();

  /** How many faults have begun and ended, by each sequence of words that starts a description. */
  private final Map<String, Integer> begun = new LinkedHashMap<>();

  private final Map<String, Integer> ended = new LinkedHashMap<>();

  /** Those sequences that have named a begun fault only by a role, such as {@code leader}. */
  private final Set<String> withRoles = new LinkedHashSet<>();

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
    Set<String> byRole = starts(written);
    byRole.removeAll(starts(played));
    withRoles.addAll(byRole);
    happened(new Moment.Begins(words, add(begun, written, played)));
  }

  void ended(Fault written, Fault played) {
    happened(new Moment.Ends(played.describe(), add(ended, written, played)));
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
      case Moment.Begins(String words, int _) -> withRoles.contains(words);
      case Moment.Ends(String words, int _) -> withRoles.contains(words);
      case Moment.Leads _, Moment.Decided _, Moment.Resolved _ -> false;
    };
  }

  private boolean hasCome(Moment moment) {
    return switch (moment) {
      case Moment.Leads(int group, String member, int times) ->
          led.getOrDefault(new Moment.Leads(group, member, 1), 0) >= times;
      case Moment.Decided(int group, long slot) -> decided.getOrDefault(group, 0L) > slot;
      case Moment.Begins(String words, int times) -> begun.getOrDefault(words, 0) >= times;
      case Moment.Ends(String words, int times) -> ended.getOrDefault(words, 0) >= times;
      case Moment.Resolved _ -> false;
    };
  }

  /** Counts a fault, and returns how many faults its played description now matches. */
  private static int add(Map<String, Integer> counts, Fault written, Fault played) {
    Set<String> starts = starts(written);
    starts.addAll(starts(played));
    starts.forEach(start -> counts.merge(start, 1, Integer::sum));
    return counts.getOrDefault(played.describe(), 0);
  }

  /** The first word of the description, its first two words, and so on. */
  private static Set<String> starts(Fault fault) {
    String words = fault.describe() + " ";
    Set<String> starts = new LinkedHashSet<>();
    for (int end = words.indexOf(' '); end >= 0; end = words.indexOf(' ', end + 1)) {
      starts.add(words.substring(0, end));
    }
    return starts;
  }
}
