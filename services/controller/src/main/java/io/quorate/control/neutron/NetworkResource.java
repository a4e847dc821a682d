package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.derived;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.ID;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Networks. {@link NetworkSegments} decides how one is carried between switches. */
final class NetworkResource {

  static final String EXTERNAL = "router:external";

  static final ResourceType TYPE =
      ResourceType.of(
              "network",
              NeutronValues.NAME,
              NeutronValues.ADMIN_STATE,
              optional(
                  NetworkSegments.KIND,
                  ValueType.oneOf("local", "flat", "vlan", "vxlan"),
                  "vxlan",
                  "How it is carried between switches."),
              optional(
                      NetworkSegments.PHYSICAL,
                      PhysicalResources.WORD.orNull(),
                      null,
                      "The name of the physical network of a flat or VLAN network.")
                  .indexed(),
              chosen(
                  NetworkSegments.SEGMENT,
                  ValueType.number(1, NetworkSegments.VNI_MAX).orNull(),
                  "Its VLAN tag or VNI; by default the next free one."),
              chosen("mtu", PhysicalResources.MTU, "By default the most that can be carried.")
                  .editable(),
              optional(EXTERNAL, FLAG, false, "Whether it has gateways and floating addresses.")
                  .editable()
                  .publishing()
                  .setByAdministrators(),
              optional("shared", FLAG, false, "Whether other projects may have ports on it.")
                  .editable()
                  .publishing()
                  .setByAdministrators(),
              optional(PortRecord.SECURITY, FLAG, true, "The default for its new ports.")
                  .editable(),
              derived(
                  "status",
                  NeutronValues.STATUS,
                  (_, network) -> NeutronValues.activeIf(network.flag("admin_state_up")),
                  "Follows admin_state_up."),
              derived(
                  "subnets",
                  ValueType.listOf(ID),
                  (records, network) ->
                      records.ids(SubnetResource.TYPE.index("network_id"), network.id()),
                  "Its subnets."),
              constant("is_default", false),
              constant("vlan_transparent", false),
              constant("availability_zone_hints", List.of()),
              Allocation.NUMBER)
          .forMembers(100)
          .onWrite(NetworkSegments::assign)
          .onWrite(NetworkResource::write)
          .onDelete(NetworkResource::delete);

  private NetworkResource() {}

  /** Returns a network that gateways and floating addresses may use. */
  static AttributeMap external(RecordSet records, String id) {
    AttributeMap network = TYPE.get(records, id);
    if (!network.flag(EXTERNAL)) {
      throw NeutronValues.badRequest("network " + id + " is not external; set " + EXTERNAL);
    }
    if (SubnetResource.of(records, id).isEmpty()) {
      throw NeutronValues.badRequest("network " + id + " has no subnet; create one first");
    }
    return network;
  }

  private static boolean isGuest(AttributeMap network, AttributeMap port) {
    return !PortResource.isServicePort(port)
        && !network.text("project_id").equals(port.text("project_id"));
  }

  private static void write(Edit edit, ResourceChange change) {
    AttributeMap network = change.next();
    if (change.isNew()) {
      Allocation.number(edit, TYPE, change);
      SecurityGroupResource.defaultOf(edit, network.text("project_id"));
      return;
    }
    if (change.changes(EXTERNAL) && !network.flag(EXTERNAL)) {
      Optional<String> port = anyPort(edit, network, PortResource::isExternal);
      if (port.isPresent()) {
        throw ApiException.conflict(
            "ExternalNetworkInUse",
            "the network must stay external: port %s is a gateway or a floating address"
                .formatted(port.get()));
      }
    }
    boolean isPrivate = !network.flag("shared") && !network.flag(EXTERNAL);
    if (isPrivate && (change.changes("shared") || change.changes(EXTERNAL))) {
      Optional<String> port = anyPort(edit, network, each -> isGuest(network, each));
      if (port.isPresent()) {
        throw ApiException.conflict(
            "InvalidSharedSetting",
            "the network must stay shared: port " + port.get() + " belongs to another project");
      }
    }
  }

  private static Optional<String> anyPort(
      RecordSet records, AttributeMap network, Predicate<AttributeMap> test) {
    return PortResource.TYPE
        .under(records, PortResource.TYPE.index(PortRecord.NETWORK), network.id())
        .filter(test)
        .map(AttributeMap::id)
        .findFirst();
  }

  /** As in Neutron, floating addresses that lead nowhere go with their network. */
  private static void delete(Edit edit, AttributeMap network) {
    if (network.flag(EXTERNAL)) {
      FloatingIpResource.deleteUnused(edit, network);
    }
    Optional<String> port =
        Allocation.holder(edit, PortResource.TYPE.index(PortRecord.NETWORK), network.id());
    if (port.isPresent()) {
      throw ApiException.conflict(
          "NetworkInUse",
          "network %s is in use by port %s; delete its ports first"
              .formatted(network.id(), port.get()));
    }
    Allocation.forget(edit, network.id());
  }
}
