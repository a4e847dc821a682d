package io.quorate.control.neutron;

import static io.quorate.control.inventory.PortRecord.DEVICE;
import static io.quorate.control.inventory.PortRecord.FIXED_IPS;
import static io.quorate.control.inventory.PortRecord.FLOATING;
import static io.quorate.control.inventory.PortRecord.GATEWAY;
import static io.quorate.control.inventory.PortRecord.GROUPS;
import static io.quorate.control.inventory.PortRecord.IP;
import static io.quorate.control.inventory.PortRecord.MAC;
import static io.quorate.control.inventory.PortRecord.OWNER;
import static io.quorate.control.inventory.PortRecord.PAIRS;
import static io.quorate.control.inventory.PortRecord.SECURITY;
import static io.quorate.control.resource.Attribute.belongsTo;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.derived;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.CIDR;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.ID;
import static io.quorate.control.resource.ValueType.IPV4;
import static io.quorate.control.resource.ValueType.TEXT;
import static io.quorate.control.resource.ValueType.listOf;

import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.Bindings;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Ports: those of hosts, and those that the server keeps for routers and floating addresses. */
final class PortResource {

  private static final ValueType ADDRESS_OR_PREFIX =
      ValueType.format(
          "ipv4-or-cidr", text -> String.valueOf((text.contains("/") ? CIDR : IPV4).check(text)));

  private static final ValueType PAIR =
      ValueType.object(
          required(IP, ADDRESS_OR_PREFIX, ""),
          chosen(MAC, ValueType.MAC, "By default the port's."));

  static final ResourceType TYPE =
      ResourceType.of(
              "port",
              NeutronValues.NAME,
              belongsTo(PortRecord.NETWORK, NetworkResource.TYPE).openToAllIf("shared"),
              NeutronValues.ADMIN_STATE,
              chosen(MAC, ValueType.MAC, "Unique in the network.").editable(),
              chosen(
                      FIXED_IPS,
                      listOf(NeutronValues.FIXED_IP, 32),
                      "By default one address from any subnet of the network.")
                  .editable(),
              optional(OWNER, TEXT, "", "The kind of device that uses it.").editable(),
              optional(DEVICE, TEXT, "", "The device that uses it.").editable().indexed(),
              chosen(SECURITY, FLAG, "Whether addresses and security groups are enforced.")
                  .editable(),
              chosen(GROUPS, listOf(ID, 32), "By default its project's default group.")
                  .editable()
                  .indexed(),
              optional(PAIRS, listOf(PAIR, 10), List.of(), "Further addresses that it may use.")
                  .editable(),
              optional(
                      PortRecord.HOST,
                      TEXT.after(host -> Objects.requireNonNullElse(host, "")),
                      "",
                      "The switch that gets the port if interfaces of several ask for it.")
                  .editable(),
              derived(
                  "binding:vif_type",
                  ValueType.oneOf("ovs", "unbound"),
                  PortResource::vifType,
                  "ovs once it has a host or an interface."),
              derived(
                  "binding:vif_details",
                  ValueType.object(),
                  (_, _) -> new AttributeMap(),
                  "Empty."),
              constant("binding:vnic_type", "normal"),
              constant("binding:profile", new AttributeMap()),
              constant("extra_dhcp_opts", List.of()),
              derived(
                  "status",
                  ValueType.oneOf("ACTIVE", "BUILD", "DOWN", "N/A"),
                  PortResource::status,
                  "ACTIVE once its interface is up and its switch has confirmed its flows."),
              derived("quorate:switch", TEXT.orNull(), PortResource::switchOf, "Where it is."))
          .forMembers(500)
          .ownerlessIf(PortResource::isExternal)
          .onMemberWrite(MemberPorts::admit)
          .onWrite(PortResource::checkOwner)
          .onWrite(PortAddresses::assign)
          .onWrite((_, change) -> keepServiceAddresses(change))
          .onWrite(PortResource::secure)
          .onWrite(FloatingIpResource::keepTargets)
          .onDelete(PortResource::delete);

  private PortResource() {}

  static boolean isExternal(Map<?, ?> port) {
    return GATEWAY.equals(port.get(OWNER)) || FLOATING.equals(port.get(OWNER));
  }

  /** True if the port stands for a part of a router, or for a floating address. */
  static boolean isServicePort(AttributeMap port) {
    return PortRecord.isVirtual(port.text(OWNER));
  }

  /** Creates the port of a router or a floating address. An interface is its router's project's. */
  static AttributeMap createFor(
      Edit edit, AttributeMap device, String owner, String network, List<AttributeMap> fixedIps) {
    AttributeMap request = AttributeMap.of(PortRecord.NETWORK, network);
    if (!fixedIps.isEmpty()) {
      request.put(FIXED_IPS, fixedIps);
    }
    AttributeMap own = AttributeMap.of(OWNER, owner).with(DEVICE, device.id());
    return TYPE.create(edit, request, own.with("project_id", device.get("project_id")));
  }

  /** The ports that the server keeps for a device. A client's port may name the device too. */
  static Stream<AttributeMap> of(RecordSet records, AttributeMap device, String owner) {
    return TYPE.under(records, TYPE.index(DEVICE), device.id())
        .filter(port -> port.text(OWNER).equals(owner));
  }

  static String status(RecordSet records, AttributeMap port) {
    if (port.text(OWNER).equals(FLOATING)) {
      return "N/A";
    }
    AttributeMap network = NetworkResource.TYPE.get(records, port.text(PortRecord.NETWORK));
    if (!port.flag(PortRecord.UP) || !network.flag("admin_state_up")) {
      return "DOWN";
    }
    String host = switchOf(records, port);
    if (!isServicePort(port)) {
      return isClosed(records, host, port) ? "DOWN" : Bindings.status(records, port.id());
    }
    // A gateway port belongs to no project, but its flows count for the router's.
    AttributeMap router = RouterResource.TYPE.get(records, port.text(DEVICE));
    return NeutronValues.activeIf(
        router.flag("admin_state_up")
            && !isClosed(records, host, router)
            && (!isExternal(port) || reaches(records, host, network)));
  }

  private static boolean isClosed(
      RecordSet records, @Nullable String switchName, AttributeMap resource) {
    return switchName != null
        && Overload.closedProjects(records, switchName).contains(resource.text("project_id"));
  }

  /** True if a gateway switch has confirmed its flows, and can send into the external network. */
  private static boolean reaches(
      RecordSet records, @Nullable String switchName, AttributeMap network) {
    return switchName != null
        && forwards(records, switchName)
        && (!network.has(NetworkSegments.PHYSICAL)
            || PhysicalResources.isLinked(
                records, switchName, network.text(NetworkSegments.PHYSICAL)));
  }

  /**
   * Without a controller, a switch is known to forward for as long as its witnesses hear it, and
   * one of them can report that.
   */
  private static boolean forwards(RecordSet records, String switchName) {
    TunnelWatch watch = TunnelWatch.of(records, switchName);
    return watch.isMember()
        && records
            .find(Ownership.class, Ownership.key(switchName))
            .map(Ownership::synced)
            .orElseGet(() ->
                watch.guarded()
                    && watch.witnesses().stream()
                        .anyMatch(each -> records.get(Ownership.key(each)) != null));
  }

  private static @Nullable String switchOf(RecordSet records, AttributeMap port) {
    return port.text(OWNER).equals(GATEWAY)
        ? RouterResource.gatewaySwitch(records, port.text(DEVICE))
        : records.find(Binding.class, Binding.key(port.id())).map(Binding::switchName).orElse(null);
  }

  private static String vifType(RecordSet records, AttributeMap port) {
    return port.text(PortRecord.HOST).isEmpty() && records.get(Binding.key(port.id())) == null
        ? "unbound"
        : "ovs";
  }

  /** It runs once the addresses are assigned, since a request may name only their subnets. */
  private static void keepServiceAddresses(ResourceChange change) {
    if (!change.isNew() && isServicePort(change.before()) && change.changes(FIXED_IPS)) {
      throw servicePort(change.before(), "change");
    }
  }

  private static void checkOwner(Edit edit, ResourceChange change) {
    AttributeMap port = change.next();
    if (!change.isNew() && isServicePort(change.before())) {
      if (Stream.of(OWNER, DEVICE, SECURITY).anyMatch(change::changes)) {
        throw servicePort(change.before(), "change");
      }
    } else if (change.isGiven(OWNER) && isServicePort(port)) {
      throw ApiException.invalid(
          "only the server sets the device_owner %s; use the router or the floating address"
              .formatted(port.get(OWNER)));
    }
    AttributeMap network = NetworkResource.TYPE.get(edit, port.text(PortRecord.NETWORK));
    change.choose(SECURITY, network.flag(SECURITY) && !port.text(OWNER).startsWith("network:"));
  }

  private static void secure(Edit edit, ResourceChange change) {
    AttributeMap port = change.next();
    if (!port.containsKey(GROUPS)) {
      String project = port.text("project_id");
      port.put(
          GROUPS,
          port.flag(SECURITY)
              ? List.of(SecurityGroupResource.defaultOf(edit, project))
              : List.of());
    } else if (change.isGiven(GROUPS)) {
      port.texts(GROUPS).forEach(id -> SecurityGroupResource.TYPE.get(edit, id));
      port.put(GROUPS, port.texts(GROUPS).stream().distinct().toList());
    }
    List<AttributeMap> pairs = port.objects(PAIRS);
    pairs.forEach(pair -> pair.putIfAbsent(MAC, port.get(MAC)));
    port.put(PAIRS, pairs);
    NeutronValues.requireDistinct(
        pairs,
        pair -> pair.get(IP) + " " + pair.get(MAC),
        "DuplicateAddressPairInRequest",
        "the address pair");
    if (!port.flag(SECURITY)) {
      requireUnsecured(change);
    }
  }

  private static void requireUnsecured(ResourceChange change) {
    if (!change.next().objects(PAIRS).isEmpty()) {
      throw ApiException.conflict(
          "AddressPairAndPortSecurityRequired", "allowed address pairs need port security");
    }
    if (!change.next().texts(GROUPS).isEmpty()) {
      throw change.isGiven(GROUPS)
          ? new ApiException(
              400,
              "PortSecurityAndIPRequiredForSecurityGroups",
              "security groups need port security")
          : ApiException.conflict(
              "PortSecurityPortHasSecurityGroup",
              "the port has security groups; remove them to disable port security");
    }
  }

  private static void delete(Edit edit, AttributeMap port) {
    if (isServicePort(port)) {
      throw servicePort(port, "delete");
    }
    FloatingIpResource.release(edit, port);
  }

  private static ApiException servicePort(AttributeMap port, String verb) {
    return ApiException.conflict(
        "ServicePortInUse",
        "port %s is the %s of %s; %s it there"
            .formatted(port.id(), port.get(OWNER), port.get(DEVICE), verb));
  }
}
