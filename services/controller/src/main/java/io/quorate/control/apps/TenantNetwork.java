package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.NETWORK;

import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.switchapp.FabricView;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/**
 * A network that is up.
 *
 * @param physicalNetwork empty unless it is flat or a VLAN
 * @param tag its VLAN or VNI, or 0
 */
record TenantNetwork(
    String id, String project, int number, Kind kind, String physicalNetwork, int tag, int mtu) {

  enum Kind {
    LOCAL,
    FLAT,
    VLAN,
    VXLAN
  }

  static Optional<TenantNetwork> of(FabricView now, String id) {
    return now.shared((view, key) -> read(Stored.in(view), key), id);
  }

  static Optional<TenantNetwork> read(RecordSet records, String id) {
    return records
        .find(Stored.NetworkFields.class, Stored.NETWORKS + id)
        .filter(Stored.NetworkFields::up)
        .map(fields ->
            new TenantNetwork(
                id,
                Objects.requireNonNullElse(fields.projectId(), ""),
                fields.number(),
                Kind.valueOf(fields.type().toUpperCase(Locale.ROOT)),
                Objects.requireNonNullElse(fields.physicalNetwork(), ""),
                Objects.requireNonNullElse(fields.segmentationId(), 0),
                fields.mtu()));
  }

  boolean isPhysical() {
    return kind == Kind.FLAT || kind == Kind.VLAN;
  }

  /** The match for its frames. */
  Match is() {
    return NETWORK.is(number);
  }
}
