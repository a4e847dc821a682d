package io.quorate.fabric.controller;

import io.quorate.fabric.Link;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The closings of an {@link UpdateOrder} that are not confirmed yet, and which of them must be
 * awaited.
 *
 * <ul>
 *   <li>If both ends of a link close it in one event, the first confirmation is enough. So one slow
 *       or unreachable switch does not delay a fail-over.
 *   <li>If neither end can be reached, the link may be open, and is awaited until one returns. The
 *       exception is a link to a part of the network that has no other connection.
 *   <li>Any other closing is awaited only while its switch can be reached.
 * </ul>
 */
final class Closings {

  /** Stands for all tables. */
  private static final int ANY_TABLE = -1;

  /** The subject is a link, or the name of a switch. */
  private record Closing(long number, int table, Object subject) {}

  private final Supplier<List<Link>> liveLinks;

  /** With the switches that close. */
  private final Map<Closing, Set<String>> pending = new LinkedHashMap<>();

  /** For the reachable switches, the first step whose confirmation counts. */
  private final Map<String, Long> reachable = new LinkedHashMap<>();

  /** The switches that have closed something since their last step, or that were just synced. */
  private final Set<String> toConfirm = new LinkedHashSet<>();

  /** Takes the links between switches that are up. */
  Closings(Supplier<List<Link>> liveLinks) {
    this.liveLinks = liveLinks;
  }

  /**
   * A switch gains entries that drop in a table.
   *
   * @param links those whose ports they match; if there are any, all the entries are taken to close
   *     these
   */
  void add(long number, int table, String switchName, Collection<Link> links) {
    boolean awaited = reachable.containsKey(switchName);
    for (Object subject : links.isEmpty() && awaited ? List.of(switchName) : links) {
      pending
          .computeIfAbsent(new Closing(number, table, subject), _ -> new LinkedHashSet<>())
          .add(switchName);
      toConfirm.add(switchName);
    }
  }

  /** True if the step that the switch is about to get must be confirmed. */
  boolean await(String switchName) {
    return toConfirm.remove(switchName);
  }

  void expect(String switchName) {
    reachable.put(switchName, Long.MAX_VALUE);
    add(0, ANY_TABLE, switchName, List.of());
  }

  void connected(String switchName, long number) {
    reachable.put(switchName, number);
    if (pending.values().stream().anyMatch(closers -> closers.contains(switchName))) {
      toConfirm.add(switchName);
    }
  }

  boolean isSynced(String switchName) {
    return reachable.getOrDefault(switchName, Long.MAX_VALUE) < Long.MAX_VALUE;
  }

  void disconnected(String switchName) {
    reachable.remove(switchName);
  }

  void confirmed(String switchName, long number) {
    if (number >= reachable.getOrDefault(switchName, Long.MAX_VALUE)) {
      pending
          .entrySet()
          .removeIf(
              each -> each.getKey().number() <= number && each.getValue().contains(switchName));
    }
  }

  /** Forgets the switches that have left the fabric, and the links to them. */
  void retain(Set<String> switches) {
    reachable.keySet().retainAll(switches);
    pending.values().removeIf(closers -> !switches.containsAll(closers));
  }

  /** The lowest number of an opening in this table that the switch must withhold. */
  long firstBlocked(String switchName, int table) {
    return pending.entrySet().stream()
        .filter(each -> each.getKey().table() == table || each.getKey().table() == ANY_TABLE)
        // A switch applies its own closings before its later openings.
        .filter(each -> !each.getValue().contains(switchName))
        .filter(each -> isAwaited(each.getKey(), each.getValue()))
        .mapToLong(each -> each.getKey().number())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private boolean isAwaited(Closing closing, Set<String> closers) {
    return closers.stream().anyMatch(reachable::containsKey)
        || (closers.size() > 1
            && closing.subject() instanceof Link link
            && leadsOn(link.a(), link)
            && leadsOn(link.b(), link));
  }

  /** True if other links that may be open lead from this switch to one that can be reached. */
  private boolean leadsOn(String from, Link except) {
    Set<Link> links = new LinkedHashSet<>(liveLinks.get());
    pending.forEach((closing, closers) -> {
      if (closing.subject() instanceof Link link
          && closers.stream().noneMatch(reachable::containsKey)) {
        links.add(link);
      }
    });
    links.remove(except);
    Set<String> found = new LinkedHashSet<>(List.of(from));
    for (boolean grown = true; grown; ) {
      grown = false;
      for (Link link : links) {
        if (found.contains(link.a()) || found.contains(link.b())) {
          grown |= found.addAll(List.of(link.a(), link.b()));
        }
      }
    }
    return found.stream().anyMatch(reachable::containsKey);
  }
}
