package io.quorate.control.neutron;

import io.quorate.control.neutron.Allocation.Span;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A network's kind, physical network, tag or VNI, and MTU. */
final class NetworkSegments {

  static final String KIND = "provider:network_type";
  static final String PHYSICAL = "provider:physical_network";
  static final String SEGMENT = "provider:segmentation_id";

  static final int VNI_MAX = (1 << 24) - 1;
  static final int TAG_MAX = 4094;

  /** The physical network whose MTU is that between tunnel endpoints. */
  static final String UNDERLAY = "underlay";

  private static final int VXLAN_HEADER_BYTES = 50;

  static final Index TAKEN =
      new Index(
          "networks",
          "neutron-segment",
          network -> List.of(key(network.get(KIND), network.get(PHYSICAL), network.get(SEGMENT))));

  /** By the physical network that carries them. */
  static final Index BY_CARRIER =
      new Index(
          "networks",
          "neutron-carrier",
          network ->
              "local".equals(network.get(KIND))
                  ? List.of()
                  : List.of(Objects.toString(network.get(PHYSICAL), UNDERLAY)));

  private NetworkSegments() {}

  private static String key(
      @Nullable Object kind, @Nullable Object physical, @Nullable Object segment) {
    return kind + " " + physical + " " + segment;
  }

  static void assign(Edit edit, ResourceChange change) {
    AttributeMap network = change.next();
    if (change.isNew()) {
      change.choose(SEGMENT, null);
      if (!change.isGiven(KIND) && (network.has(PHYSICAL) || network.has(SEGMENT))) {
        throw ApiException.invalid("a physical network or a segmentation id needs " + KIND);
      }
      switch (network.text(KIND)) {
        case "local" -> forbid(network, PHYSICAL, SEGMENT);
        case "flat" -> flat(edit, network);
        case "vlan" -> vlan(edit, network);
        default -> vxlan(edit, network);
      }
    }
    long most = mtuMax(edit, network);
    change.choose("mtu", isLocal(network) ? PhysicalResources.ETHERNET_MTU : most);
    if (change.changes("mtu") && network.number("mtu") > most) {
      throw ApiException.invalid(
          "the MTU can be at most %s; for more, raise that of the physical network \"%s\""
              .formatted(most, carrier(network)));
    }
  }

  private static boolean isLocal(AttributeMap network) {
    return network.text(KIND).equals("local");
  }

  private static String carrier(AttributeMap network) {
    return network.has(PHYSICAL) ? network.text(PHYSICAL) : UNDERLAY;
  }

  private static long mtuMax(RecordSet records, AttributeMap network) {
    if (isLocal(network)) {
      return PhysicalResources.MTU_MAX;
    }
    return PhysicalResources.named(records, carrier(network))
            .map(physical -> physical.number("mtu"))
            .orElse(PhysicalResources.ETHERNET_MTU)
        - overhead(network);
  }

  private static int overhead(AttributeMap network) {
    return network.has(PHYSICAL) ? 0 : VXLAN_HEADER_BYTES;
  }

  /** A network whose packets would not fit if a physical network had a certain MTU. */
  static Optional<AttributeMap> exceeding(RecordSet records, String physical, long mtu) {
    return NetworkResource.TYPE
        .under(records, BY_CARRIER, physical)
        .filter(network -> network.number("mtu") + overhead(network) > mtu)
        .findFirst();
  }

  private static void flat(RecordSet records, AttributeMap network) {
    forbid(network, SEGMENT);
    if (!network.has(PHYSICAL)) {
      throw ApiException.invalid("a flat network needs " + PHYSICAL);
    }
    requireFree(records, network, "FlatNetworkInUse", "physical network " + network.get(PHYSICAL));
  }

  private static void vlan(Edit edit, AttributeMap network) {
    if (network.has(SEGMENT)) {
      if (!network.has(PHYSICAL) || network.number(SEGMENT) > TAG_MAX) {
        throw ApiException.invalid(
            "a VLAN tag must be from 1 to " + TAG_MAX + ", and needs " + PHYSICAL);
      }
      requireFree(edit, network, "VlanIdInUse", "VLAN " + network.get(SEGMENT));
      return;
    }
    List<AttributeMap> candidates =
        network.has(PHYSICAL)
            ? PhysicalResources.named(edit, network.text(PHYSICAL)).stream().toList()
            : PhysicalResources.withTags(edit);
    for (AttributeMap physical : candidates) {
      network.put(PHYSICAL, physical.text("name"));
      if (allocate(edit, network, physical.id(), PhysicalResources.tags(physical))) {
        return;
      }
    }
    throw new ApiException(
        503,
        "NoNetworkAvailable",
        "no VLAN tag is free; give " + SEGMENT + ", or add vlan_ranges to a physical network");
  }

  private static void vxlan(Edit edit, AttributeMap network) {
    forbid(network, PHYSICAL);
    if (network.has(SEGMENT)) {
      requireFree(edit, network, "TunnelIdInUse", "VNI " + network.get(SEGMENT));
    } else if (!allocate(edit, network, "vnis", List.of(new Span(1, VNI_MAX)))) {
      throw new AssertionError("there are more VNIs than networks");
    }
  }

  private static boolean allocate(
      Edit edit, AttributeMap network, String cursor, List<Span> spans) {
    OptionalLong free =
        Allocation.next(
            edit,
            cursor,
            spans,
            n -> Allocation.isTaken(edit, TAKEN, key(network.get(KIND), network.get(PHYSICAL), n)));
    free.ifPresent(segment -> network.put(SEGMENT, segment));
    return free.isPresent();
  }

  private static void requireFree(
      RecordSet records, AttributeMap network, String errorType, String what) {
    Optional<String> holder =
        Allocation.holder(records, TAKEN, TAKEN.values().apply(network).getFirst());
    if (holder.isPresent()) {
      throw ApiException.conflict(errorType, what + " is in use by network " + holder.get());
    }
  }

  private static void forbid(AttributeMap network, String... attributes) {
    for (String each : attributes) {
      if (network.has(each)) {
        throw ApiException.invalid("a " + network.text(KIND) + " network cannot have " + each);
      }
    }
  }
}
