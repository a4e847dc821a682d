package io.quorate.ovs.xdp;

import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Match;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A switch's tables, groups and live ports, for looking up frames that are known only in part. */
final class SortedTables {

  /** The fields that a {@link CacheKey} may know. */
  private static final List<Field> KNOWN =
      List.of(
          Field.IN_PORT,
          Field.ETH_DST,
          Field.ETH_TYPE,
          Field.VLAN_TCI,
          Field.IP_PROTO,
          Field.IP_FRAG,
          Field.IP_DST,
          Field.TP_SRC,
          Field.REG0);

  /** {@code flow} is null if the entry has unsupported fields, beyond {@code match}, or actions. */
  private record Row(int priority, Match match, @Nullable Flow flow) {}

  private final Map<Integer, List<Row>> tables = new HashMap<>();
  private final Map<Long, Group> groups = new HashMap<>();
  private final Set<Integer> livePorts;

  SortedTables(SwitchTables held, Set<Integer> livePorts) {
    this.livePorts = livePorts;
    for (SwitchFlow each : held.flows()) {
      tables
          .computeIfAbsent(each.table(), _ -> new ArrayList<>())
          .add(new Row(each.priority(), each.match().match(), each.flow().orElse(null)));
    }
    tables.values().forEach(rows -> rows.sort(Comparator.comparingInt(Row::priority).reversed()));
    held.groups().forEach(each -> each.group().ifPresent(group -> groups.put(group.id(), group)));
  }

  /**
   * The entry that all such frames meet; null if there is none, or if it depends on other fields or
   * on the switch's choice between entries of one priority.
   */
  @Nullable Flow lookUp(int table, Match known) {
    Row found = null;
    for (Row row : tables.getOrDefault(table, List.of())) {
      if (found != null && row.priority() < found.priority()) {
        break;
      }
      if (!excludes(row.match(), known)) {
        if (found != null || !known.isWithin(row.match())) {
          return null;
        }
        found = row;
      }
    }
    return found == null ? null : found.flow();
  }

  private static boolean excludes(Match match, Match known) {
    for (Field field : KNOWN) {
      long both = match.mask(field) & known.mask(field);
      if (both != 0 && ((match.value(field) ^ known.value(field)) & both) != 0) {
        return true;
      }
    }
    return false;
  }

  @Nullable Group group(long id) {
    return groups.get(id);
  }

  boolean isLive(int port) {
    return livePorts.contains(port);
  }
}
