package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;

import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.neutron.Allocation.Span;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.Optional;

/**
 * Physical networks and their ports, which Neutron keeps in configuration files. They are matched
 * by name, so a physical network needs a record only for ranges of tags or another MTU.
 */
final class PhysicalResources {

  static final long ETHERNET_MTU = 1500;
  static final long MTU_MAX = 9216;

  /** The least is that of RFC 791. */
  static final ValueType MTU = ValueType.number(68, MTU_MAX);

  static final ValueType WORD = ValueType.format("word", PhysicalResources::word);

  private static final ValueType TAG = ValueType.number(1, NetworkSegments.TAG_MAX);
  private static final ValueType RANGE =
      ValueType.object(required("start", TAG, ""), required("end", TAG, ""));

  static final ResourceType NETWORKS =
      ResourceType.of(
              "physical_network",
              required("name", WORD, "Unique. \"underlay\" is the one that carries VXLAN.")
                  .indexed(),
              optional(
                      "vlan_ranges",
                      ValueType.listOf(RANGE, 64),
                      List.of(),
                      "The tags for VLAN networks that name none.")
                  .editable(),
              optional(
                      "mtu",
                      ValueType.number(576, MTU_MAX),
                      ETHERNET_MTU,
                      "The largest IP packet that it carries.")
                  .editable())
          .onWrite(PhysicalResources::writeNetwork)
          .onDelete(PhysicalResources::deleteNetwork);

  static final ResourceType PORTS =
      ResourceType.of(
              "physical_port",
              NeutronValues.NAME,
              required("physical_network", WORD, "The name of the network that it leads to.")
                  .editable()
                  .indexed(),
              required("interface", WORD, "The name of an interface of the switch's bridge.")
                  .editable()
                  .indexed(),
              optional("switch", WORD.orNull(), null, "A switch's name; null for every switch.")
                  .editable())
          .onWrite(PhysicalResources::writePort);

  static final Index WITH_TAGS =
      new Index(
          "physical_networks",
          "neutron-with-tags",
          physical -> List.of().equals(physical.get("vlan_ranges")) ? List.of() : List.of(""));

  private PhysicalResources() {}

  private static String word(String text) {
    if (text.isEmpty() || text.chars().anyMatch(c -> c <= ' ' || c == '/')) {
      throw new IllegalArgumentException("expected a name without spaces or slashes");
    }
    return text;
  }

  static Optional<AttributeMap> named(RecordSet records, String name) {
    return NETWORKS.under(records, NETWORKS.index("name"), name).findFirst();
  }

  static List<AttributeMap> withTags(RecordSet records) {
    return NETWORKS.under(records, WITH_TAGS, "").toList();
  }

  /** True if a switch has an interface in a physical network, and its link is up. */
  static boolean isLinked(RecordSet records, String switchName, String network) {
    return PORTS
        .under(records, PORTS.index("physical_network"), network)
        .filter(port -> !port.has("switch") || port.text("switch").equals(switchName))
        .map(port -> InterfaceRecord.key(switchName, port.text("interface")))
        .flatMap(key -> records.find(InterfaceRecord.class, key).stream())
        .anyMatch(InterfaceRecord::up);
  }

  static List<Span> tags(AttributeMap physical) {
    return physical.objects("vlan_ranges").stream()
        .map(range -> new Span(range.number("start"), range.number("end")))
        .toList();
  }

  private static void writeNetwork(Edit edit, ResourceChange change) {
    AttributeMap physical = change.next();
    String name = physical.text("name");
    if (change.isNew() && named(edit, name).isPresent()) {
      throw ApiException.conflict(
          "PhysicalNetworkExists", "physical network " + name + " exists already");
    }
    if (tags(physical).stream().anyMatch(range -> range.first() > range.last())) {
      throw ApiException.invalid("a range of VLAN tags ends before it starts");
    }
    long before = change.isNew() ? ETHERNET_MTU : change.before().number("mtu");
    requireRoom(edit, name, before, physical.number("mtu"));
  }

  private static void deleteNetwork(Edit edit, AttributeMap physical) {
    String name = physical.text("name");
    Optional<String> network =
        Allocation.holder(edit, NetworkResource.TYPE.index(NetworkSegments.PHYSICAL), name);
    if (network.isPresent()) {
      throw ApiException.conflict(
          "PhysicalNetworkInUse",
          "physical network " + name + " is in use by network " + network.get());
    }
    requireRoom(edit, name, physical.number("mtu"), ETHERNET_MTU);
    Allocation.forget(edit, physical.id());
  }

  private static void requireRoom(RecordSet records, String name, long before, long mtu) {
    Optional<AttributeMap> network =
        mtu < before ? NetworkSegments.exceeding(records, name, mtu) : Optional.empty();
    if (network.isPresent()) {
      throw ApiException.conflict(
          "PhysicalNetworkInUse",
          "an MTU of %s is too small for network %s; lower that network's MTU first"
              .formatted(mtu, network.get().id()));
    }
  }

  private static void writePort(Edit edit, ResourceChange change) {
    AttributeMap port = change.next();
    String name = port.text("interface");
    Optional<AttributeMap> rival =
        PORTS
            .under(edit, PORTS.index("interface"), name)
            .filter(other -> !other.id().equals(port.id()) && shareASwitch(port, other))
            .findFirst();
    if (rival.isPresent()) {
      throw ApiException.conflict(
          "PhysicalPortExists",
          "interface " + name + " is in use by physical port " + rival.get().id());
    }
  }

  private static boolean shareASwitch(AttributeMap one, AttributeMap other) {
    return !one.has("switch")
        || !other.has("switch")
        || one.text("switch").equals(other.text("switch"));
  }
}
