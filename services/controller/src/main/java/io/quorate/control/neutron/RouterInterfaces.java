package io.quorate.control.neutron;

import static io.quorate.control.inventory.PortRecord.DEVICE;
import static io.quorate.control.inventory.PortRecord.INTERFACE;
import static io.quorate.control.inventory.PortRecord.IP;
import static io.quorate.control.inventory.PortRecord.OWNER;
import static io.quorate.control.inventory.PortRecord.SUBNET;
import static io.quorate.control.neutron.NeutronValues.badRequest;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.ID;
import static io.quorate.control.resource.ValueType.TEXT;

import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.MemberRequest;
import io.quorate.control.resource.ResourceAction;
import io.quorate.control.resource.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A router's interfaces. Each is a port with one address. */
final class RouterInterfaces {

  static final String ADD = "add_router_interface";
  private static final String PORT = "port_id";

  static final Index BY_SUBNET =
      new Index(
          PortRecord.COLLECTION,
          "neutron-interface",
          port ->
              INTERFACE.equals(port.get(OWNER)) ? PortAddresses.fixed(port, SUBNET) : List.of());

  private RouterInterfaces() {}

  static List<ResourceAction> actions() {
    ValueType request =
        ValueType.object(
            optional(SUBNET, ID.orNull(), null, "The router has this subnet's gateway address."),
            optional(PORT, ID.orNull(), null, "The router has this port."));
    ValueType answer =
        ValueType.object(
            required("id", ID, "The router."),
            required(PORT, ID, ""),
            required("network_id", ID, ""),
            required(SUBNET, ID, ""),
            required("subnet_ids", ValueType.listOf(ID), ""),
            required("project_id", TEXT, ""),
            required("tenant_id", TEXT, ""),
            required("tags", ValueType.listOf(TEXT), ""));
    return List.of(
        new ResourceAction(ADD, "Connects a subnet.", request, answer, RouterInterfaces::add),
        new ResourceAction(
            "remove_router_interface",
            "Disconnects a subnet, and deletes the router's port in it.",
            request,
            answer,
            RouterInterfaces::remove));
  }

  /** The ports of all routers in a subnet. */
  static Stream<AttributeMap> in(RecordSet records, String subnetId) {
    return PortResource.TYPE.under(records, BY_SUBNET, subnetId);
  }

  /**
   * A member's router may join only its project's networks. In a shared one, other projects'
   * floating addresses could come to depend on it.
   */
  static void admit(MemberRequest request) {
    Stream.concat(
            request.text(SUBNET).stream().map(id -> request.getOwn(SubnetResource.TYPE, id)),
            request.text(PORT).stream().map(id -> request.getOwn(PortResource.TYPE, id)))
        .forEach(part -> request.getOwn(NetworkResource.TYPE, part.text("network_id")));
  }

  private static AttributeMap add(Edit edit, AttributeMap router, AttributeMap request) {
    if (request.has(SUBNET) == request.has(PORT)) {
      throw badRequest("give either subnet_id or port_id");
    }
    AttributeMap port =
        request.has(PORT)
            ? adopt(edit, router, PortResource.TYPE.get(edit, request.text(PORT)))
            : create(edit, router, SubnetResource.TYPE.get(edit, request.text(SUBNET)));
    return finish(edit, router, port);
  }

  private static AttributeMap create(Edit edit, AttributeMap router, AttributeMap subnet) {
    if (!subnet.has("gateway_ip")) {
      throw badRequest("subnet " + subnet.id() + " has no gateway_ip; set one, or give a port");
    }
    requireNoOverlap(edit, router, List.of(subnet));
    AttributeMap address = AttributeMap.of(SUBNET, subnet.id()).with(IP, subnet.get("gateway_ip"));
    return PortResource.createFor(
        edit, router, INTERFACE, subnet.text("network_id"), List.of(address));
  }

  private static AttributeMap adopt(Edit edit, AttributeMap router, AttributeMap port) {
    if (!port.text(DEVICE).isEmpty()
        || edit.get(Binding.key(port.id())) != null
        || FloatingIpResource.leadingTo(edit, port).findAny().isPresent()) {
      throw ApiException.conflict(
          "PortInUse",
          "port " + port.id() + " is in use by a device, an interface or a floating address");
    }
    if (PortAddresses.fixed(port, IP).size() != 1) {
      throw badRequest("a router's port must have exactly one address");
    }
    requireNoOverlap(edit, router, List.of(SubnetResource.TYPE.get(edit, subnetOf(port))));
    port.with(OWNER, INTERFACE)
        .with(DEVICE, router.id())
        .with(PortRecord.SECURITY, false)
        .with(PortRecord.GROUPS, List.of())
        .with(PortRecord.PAIRS, List.of());
    PortResource.TYPE.save(edit, port);
    return port;
  }

  /** Refuses subnets that overlap one which the router reaches already. */
  static void requireNoOverlap(RecordSet records, AttributeMap router, List<AttributeMap> added) {
    List<AttributeMap> reached = new ArrayList<>();
    PortResource.of(records, router, INTERFACE)
        .forEach(port -> reached.add(SubnetResource.TYPE.get(records, subnetOf(port))));
    PortResource.of(records, router, PortRecord.GATEWAY)
        .forEach(port -> reached.addAll(SubnetResource.of(records, port.text(PortRecord.NETWORK))));
    for (AttributeMap old : reached) {
      for (AttributeMap subnet : added) {
        if (old.id().equals(subnet.id())) {
          throw badRequest("the router already has a port on subnet " + old.id());
        }
        if (NeutronValues.prefix(old).overlaps(NeutronValues.prefix(subnet))) {
          throw badRequest(
              "%s overlaps %s of the router's subnet %s"
                  .formatted(subnet.get("cidr"), old.get("cidr"), old.id()));
        }
      }
    }
  }

  private static AttributeMap remove(Edit edit, AttributeMap router, AttributeMap request) {
    AttributeMap port = find(edit, router, request);
    String subnet = subnetOf(port);
    if (request.has(SUBNET) && !request.text(SUBNET).equals(subnet)) {
      throw ApiException.conflict(
          "SubnetMismatchForPort", "port " + port.id() + " is in subnet " + subnet);
    }
    Optional<AttributeMap> floating = FloatingIpResource.through(edit, router, subnet).findFirst();
    if (floating.isPresent()) {
      throw ApiException.conflict(
          "RouterInterfaceInUseByFloatingIP",
          "floating address %s needs the interface; disassociate it first"
              .formatted(floating.get().id()));
    }
    edit.remove(PortResource.TYPE.key(port.id()));
    ExtraRoutes.requireStillReachable(edit, router);
    return finish(edit, router, port);
  }

  private static AttributeMap find(RecordSet records, AttributeMap router, AttributeMap request) {
    if (!request.has(SUBNET) && !request.has(PORT)) {
      throw badRequest("give subnet_id or port_id");
    }
    boolean byPort = request.has(PORT);
    String id = request.text(byPort ? PORT : SUBNET);
    Stream<AttributeMap> candidates =
        byPort
            ? PortResource.TYPE.find(records, id).stream()
            : in(records, SubnetResource.TYPE.get(records, id).id());
    return candidates
        .filter(port -> port.text(OWNER).equals(INTERFACE) && port.text(DEVICE).equals(router.id()))
        .findFirst()
        .orElseThrow(() ->
            new ApiException(
                404,
                byPort ? "RouterInterfaceNotFound" : "RouterInterfaceNotFoundForSubnet",
                "the router has no interface " + (byPort ? "" : "in subnet ") + id));
  }

  private static String subnetOf(AttributeMap port) {
    return PortAddresses.fixed(port, SUBNET).getFirst();
  }

  private static AttributeMap finish(Edit edit, AttributeMap router, AttributeMap port) {
    RouterResource.TYPE.save(edit, router);
    return AttributeMap.of("id", router.id())
        .with(PORT, port.id())
        .with("network_id", port.get(PortRecord.NETWORK))
        .with(SUBNET, subnetOf(port))
        .with("subnet_ids", List.of(subnetOf(port)))
        .with("project_id", port.get("project_id"))
        .with("tenant_id", port.get("project_id"))
        .with("tags", router.get("tags"));
  }
}
