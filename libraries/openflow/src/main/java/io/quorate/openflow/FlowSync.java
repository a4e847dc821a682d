package io.quorate.openflow;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Computes the minimal changes that bring a switch to the wanted tables. Groups are added before
 * the flows that use them, and deleted after.
 */
public final class FlowSync {

  private final Scope scope;
  private final List<Change> changes = new ArrayList<>();

  private FlowSync(Scope scope) {
    this.scope = scope;
  }

  /**
   * The changes from {@code have} to {@code want}; only entries within the scope are deleted.
   *
   * @throws InexpressibleException if the version cannot encode what is wanted
   */
  public static List<Change> diff(
      SwitchTables have, SwitchTables want, Scope scope, OpenFlowVersion version) {
    if (version != OpenFlowVersion.V10) {
      requireHeaders(want);
    }
    return new FlowSync(scope).changes(have, new NormalForm(version).of(want));
  }

  static void requireHeaders(SwitchTables of) {
    of.flows().forEach(flow -> flow.actions().forEach(each -> requireHeader(each, flow)));
  }

  /** Unlike 1.0, OpenFlow 1.3 requires the match to imply every header that an action writes. */
  private static void requireHeader(SwitchAction action, SwitchFlow of) {
    Field field =
        switch (action) {
          case SwitchAction.Plain(Action.SetField(Field written, long _, long _)) -> written;
          case SwitchAction.Plain(Action.DecTtl _) -> Field.IP_TTL;
          default -> Field.IN_PORT;
        };
    Match match = of.match().match();
    int type = MatchCodec.exact(match, Field.ETH_TYPE);
    boolean there =
        switch (field) {
          case IP_SRC, IP_DST -> type == MatchCodec.IPV4;
          case IP_TTL, IP_TOS, IP_DSCP, IP_ECN ->
              type == MatchCodec.IPV4 || type == MatchCodec.IPV6;
          case TP_SRC, TP_DST -> MatchCodec.exact(match, Field.IP_PROTO) > 0;
          default -> true;
        };
    if (!there) {
      throw new InexpressibleException(
          ("OpenFlow 1.3 can write %s only if the match has its prerequisite: add ip, tcp or udp to"
                  + " %s")
              .formatted(field.matchName(), of));
    }
  }

  private List<Change> changes(SwitchTables have, SwitchTables want) {
    Map<Long, SwitchMeter> meters = by(want.meters(), SwitchMeter::id);
    Map<Long, SwitchMeter> metersThere = by(have.meters(), SwitchMeter::id);
    Map<Long, SwitchGroup> groups = by(want.groups(), SwitchGroup::id);
    Map<Long, SwitchGroup> groupsThere = by(have.groups(), SwitchGroup::id);
    put(meters, metersThere, Change.AddMeter::new, Change.ModifyMeter::new);
    put(groups, groupsThere, Change.AddGroup::new, Change.ModifyGroup::new);
    flows(by(have.flows(), SwitchFlow::key), by(want.flows(), SwitchFlow::key));
    groupsThere.forEach((id, group) -> {
      if (!groups.containsKey(id) && scope.groups().test(id)) {
        changes.add(new Change.DeleteGroup(group));
      }
    });
    metersThere.forEach((id, meter) -> {
      if (!meters.containsKey(id) && scope.meters().test(id)) {
        changes.add(new Change.DeleteMeter(meter));
      }
    });
    return List.copyOf(changes);
  }

  private static <K, V> Map<K, V> by(List<V> all, Function<V, K> key) {
    Map<K, V> map = new LinkedHashMap<>();
    all.forEach(one -> map.put(key.apply(one), one));
    return map;
  }

  private <K, V> void put(
      Map<K, V> want, Map<K, V> have, Function<V, Change> add, Function<V, Change> modify) {
    want.forEach((id, one) -> {
      V there = have.get(id);
      if (there == null) {
        changes.add(add.apply(one));
      } else if (!there.equals(one)) {
        changes.add(modify.apply(one));
      }
    });
  }

  private void flows(Map<SwitchFlow.Key, SwitchFlow> have, Map<SwitchFlow.Key, SwitchFlow> want) {
    have.forEach((key, flow) -> {
      if (!want.containsKey(key) && scope.flows().test(flow)) {
        changes.add(new Change.DeleteFlow(flow));
      }
    });
    want.forEach((key, flow) -> {
      SwitchFlow there = have.get(key);
      if (there == null) {
        changes.add(new Change.AddFlow(flow));
      } else if (!there.equals(flow)) {
        changes.add(replacement(there, flow));
      }
    });
  }

  /** A change of actions alone keeps the flow and its counters. */
  private static Change replacement(SwitchFlow there, SwitchFlow flow) {
    return Objects.equals(there.doing(flow.actions()), flow)
        ? new Change.ModifyFlow(flow)
        : new Change.AddFlow(flow);
  }
}
