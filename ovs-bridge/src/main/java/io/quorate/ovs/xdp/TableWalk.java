package io.quorate.ovs.xdp;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.packet.Ethernet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows all frames of one key through a switch's tables at once. It gives up, and so leaves them
 * to the switch, unless they all meet the same entries and leave by exactly one port, with at most
 * their tag and their destination changed.
 */
final class TableWalk {

  private static final int NO_PORT = -1;

  private final SortedTables tables;
  private final List<Flow.Key> flows = new ArrayList<>();

  /** The fields that the frames have in common, as the actions so far have left them. */
  private Match known;

  private long destination = CachedAction.UNCHANGED;
  private int port = NO_PORT;

  private TableWalk(SortedTables tables, Match known) {
    this.tables = tables;
    this.known = known;
  }

  /** Null if the switch must handle the frames. */
  static @Nullable CachedAction of(SortedTables tables, CacheKey key) {
    TableWalk walk = new TableWalk(tables, key.match());
    if (!walk.table(0) || walk.port == NO_PORT) {
      return null;
    }
    int tag = (int) walk.known.value(Field.VLAN_TCI);
    return tag == CacheKey.TAGGED // A tag with id 0.
        ? null
        : new CachedAction(walk.port, tag & ~CacheKey.TAGGED, walk.destination, walk.flows);
  }

  private boolean table(int number) {
    Flow flow = tables.lookUp(number, known);
    // An entry with a time-out must see its frames, and may expire at any moment.
    if (flow == null || flow.idleTimeoutS() > 0 || flow.hardTimeoutS() > 0) {
      return false;
    }
    flows.add(flow.key());
    for (Action action : flow.actions()) {
      if (port != NO_PORT || !apply(action)) {
        return false;
      }
    }
    return true;
  }

  private boolean apply(Action action) {
    return switch (action) {
      case Action.Note _ -> true;
      case Action.GotoTable(int table) -> table(table);
      case Action.Output(int to) -> output(to);
      case Action.ToGroup(long id) -> group(tables.group(id));
      case Action.SetField(Field field, long value, long mask) -> set(field.general(), value, mask);
      case Action.PushVlan(int type) ->
          type == Ethernet.TYPE_VLAN && !isTagged() && know(Field.VLAN_TCI, CacheKey.TAGGED, -1);
      case Action.PopVlan() -> know(Field.VLAN_TCI, 0, -1);
      default -> false;
    };
  }

  private boolean isTagged() {
    return known.value(Field.VLAN_TCI) != 0;
  }

  private boolean set(Field field, long value, long mask) {
    if (field == Field.ETH_DST && mask == field.ones()) {
      destination = value;
      return know(field, value, mask);
    }
    if (field == Field.VLAN_VID) {
      return isTagged() && know(field, value, mask & ~CacheKey.TAGGED);
    }
    return (field == Field.IN_PORT || field == Field.REG0) && know(field, value, mask);
  }

  private boolean know(Field field, long value, long mask) {
    known = known.with(field, value, mask);
    return true;
  }

  private boolean output(int to) {
    int ingress = (int) known.value(Field.IN_PORT);
    port = to == Ports.IN_PORT ? ingress : to;
    return to != ingress && tables.isLive(port);
  }

  private boolean group(@Nullable Group group) {
    if (group == null || group.type() != Group.Type.FAST_FAILOVER) {
      return false;
    }
    for (Group.Bucket bucket : group.buckets()) {
      if (bucket.watchPort() > Ports.MAX) {
        return false;
      }
      if (tables.isLive(bucket.watchPort())) {
        return bucket.actions().size() == 1
            && bucket.actions().getFirst() instanceof Action.Output(int to)
            && output(to);
      }
    }
    return false;
  }
}
