package io.quorate.ovs.xdp;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.openflow.SwitchAction;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.xdp.CacheKey.Shape;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Derives a cache's entries from flow tables. The keys are made of the addresses, types, tags and
 * ports that the tables name. Each entry is right for all frames of its key, so it does not matter
 * which one a frame finds first.
 */
final class CacheEntries {

  static final int ENTRIES_MAX = 8_192;

  private final SortedTables tables;
  private final Set<Integer> ports;
  private final List<Match> matches;
  private final List<Long> destinations;
  private final List<Long> types;
  private final Map<CacheKey, CachedAction> entries = new LinkedHashMap<>();

  private CacheEntries(
      SwitchTables held, Set<Integer> ports, Set<Integer> livePorts, List<Long> moreTypes) {
    this.tables = new SortedTables(held, livePorts);
    this.ports = ports;
    this.matches = held.flows().stream().map(each -> each.match().match()).toList();
    this.destinations = named(Field.ETH_DST, matches.stream());
    this.types =
        Stream.concat(named(Field.ETH_TYPE, matches.stream()).stream(), moreTypes.stream())
            .distinct()
            .toList();
  }

  /**
   * The entries for frames that enter by a live one of these ports, and leave by any; {@code
   * moreTypes} are EtherTypes that are worth entries even if no flow names them.
   */
  static Map<CacheKey, CachedAction> of(
      SwitchTables held, Set<Integer> ports, Set<Integer> livePorts, List<Long> moreTypes) {
    CacheEntries derived = new CacheEntries(held, ports, livePorts, moreTypes);
    if (!changeThemselves(held)) {
      ports.stream().filter(livePorts::contains).forEach(derived::addPort);
    }
    return derived.entries;
  }

  /** What the switch learns, it learns without notice. */
  private static boolean changeThemselves(SwitchTables held) {
    return Stream.concat(
            held.flows().stream().flatMap(flow -> flow.actions().stream()),
            held.groups().stream()
                .flatMap(group -> group.buckets().stream())
                .flatMap(bucket -> bucket.actions().stream()))
        .anyMatch(each -> each instanceof SwitchAction.Plain(Action action) && learns(action));
  }

  private static boolean learns(Action action) {
    return action instanceof Action.Learn
        || (action instanceof Action.Clone(List<Action> inner)
            && inner.stream().anyMatch(CacheEntries::learns));
  }

  private void addPort(int port) {
    addDestinations(port, 0);
    for (long vlan : named(Field.DL_VLAN, at(port))) {
      addDestinations(port, (int) vlan);
    }
    for (Shape shape : EnumSet.complementOf(EnumSet.of(Shape.DESTINATION))) {
      for (long value : named(shape.field, at(port))) {
        var _ = add(new CacheKey(port, 0, Ethernet.TYPE_IPV4, shape, value));
      }
    }
  }

  private void addDestinations(int port, int vlan) {
    for (long destination : destinations) {
      if (!add(new CacheKey(port, vlan, 0, Shape.DESTINATION, destination))) {
        for (long type : types) {
          var _ = add(new CacheKey(port, vlan, (int) type, Shape.DESTINATION, destination));
        }
      }
    }
  }

  private boolean add(CacheKey key) {
    CachedAction action = entries.size() < ENTRIES_MAX ? TableWalk.of(tables, key) : null;
    if (action == null || !ports.contains(action.port())) {
      return false;
    }
    entries.put(key, action);
    return true;
  }

  /** The matches that frames from this port can meet. */
  private Stream<Match> at(int port) {
    return matches.stream()
        .filter(each -> !each.has(Field.IN_PORT) || each.value(Field.IN_PORT) == port);
  }

  /** The values that these matches demand of a whole field. */
  private static List<Long> named(Field field, Stream<Match> matches) {
    return matches
        .filter(each -> each.mask(field) == field.ones())
        .map(each -> each.value(field))
        .distinct()
        .toList();
  }
}
