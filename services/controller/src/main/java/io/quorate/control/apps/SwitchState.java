package io.quorate.control.apps;

import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.RecordSet;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the records say of a switch, for the choice of witnesses and gateways.
 *
 * @param owner null if no controller has it
 */
record SwitchState(SwitchRecord known, @Nullable Ownership owner, TunnelWatch watch) {

  /** By name. */
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  static Map<String, SwitchState> all(RecordSet records) {
    Map<String, SwitchState> all = new TreeMap<>();
    for (String json : records.under(SwitchRecord.PREFIX).values()) {
      SwitchRecord known = RecordSet.parse(SwitchRecord.class, json);
      Ownership owner = records.find(Ownership.class, Ownership.key(known.name())).orElse(null);
      all.put(known.name(), new SwitchState(known, owner, TunnelWatch.of(records, known.name())));
    }
    return all;
  }

  String name() {
    return known.name();
  }

  /** Empty if it has no tunnels. */
  String address() {
    return known.tunnelIp();
  }

  boolean hasConfirmed(long ticket) {
    return owner != null && owner.synced() && owner.waited() >= ticket;
  }

  /** True if it can be given a router. */
  boolean isAvailable() {
    return owner != null && watch.isMember();
  }

  /** True if its routers may move without a word from it. Without tunnels, that is a guess. */
  boolean isOut() {
    return address().isEmpty() ? known.lost() : watch.standing() == TunnelWatch.Standing.FENCED;
  }
}
