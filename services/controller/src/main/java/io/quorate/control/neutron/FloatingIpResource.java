package io.quorate.control.neutron;

import static io.quorate.control.inventory.PortRecord.FIXED_IPS;
import static io.quorate.control.inventory.PortRecord.IP;
import static io.quorate.control.inventory.PortRecord.SUBNET;
import static io.quorate.control.neutron.NeutronValues.badRequest;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.derived;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.readOnly;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.ID;
import static io.quorate.control.resource.ValueType.IPV4;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.MemberRequest;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Floating addresses. Each holds its address by a port on the external network. */
final class FloatingIpResource {

  private static final String NETWORK = "floating_network_id";
  private static final String ADDRESS = "floating_ip_address";
  private static final String PORT = "port_id";
  private static final String TARGET = "fixed_ip_address";
  private static final String ROUTER = "router_id";

  static final ResourceType TYPE =
      ResourceType.of(
              "floatingip",
              required(NETWORK, ID, "An external network.").indexed(),
              chosen(ADDRESS, IPV4.orNull(), "By default the next free one.")
                  .indexed()
                  .setByAdministrators(),
              chosen(SUBNET, ID.orNull(), "The subnet that the address is from."),
              optional(PORT, ID.orNull(), null, "The port that it leads to; null for none.")
                  .editable()
                  .indexed(),
              optional(TARGET, IPV4.orNull(), null, "Required if that port has several addresses.")
                  .editable(),
              readOnly(ROUTER, ID.orNull(), "The router that translates it.").indexed(),
              derived(
                  "status",
                  NeutronValues.STATUS,
                  FloatingIpResource::status,
                  "ACTIVE if its port and its router's gateway are."),
              Allocation.NUMBER)
          .forMembers(50)
          .onMemberWrite(FloatingIpResource::admit)
          .onWrite(FloatingIpResource::allocate)
          .onWrite(FloatingIpResource::associate)
          .onDelete(FloatingIpResource::delete);

  private FloatingIpResource() {}

  static Stream<AttributeMap> leadingTo(RecordSet records, AttributeMap port) {
    return TYPE.under(records, TYPE.index(PORT), port.id());
  }

  /** Those that a router translates to hosts of a subnet. */
  static Stream<AttributeMap> through(RecordSet records, AttributeMap router, String subnetId) {
    return TYPE.under(records, TYPE.index(ROUTER), router.id())
        .filter(floating -> target(records, floating).text(SUBNET).equals(subnetId));
  }

  /** Refuses to take from a port an address that a floating address leads to. */
  static void keepTargets(Edit edit, ResourceChange change) {
    List<String> addresses = PortAddresses.fixed(change.next(), IP);
    for (AttributeMap floating : leadingTo(edit, change.next()).toList()) {
      if (!addresses.contains(floating.text(TARGET))) {
        throw ApiException.conflict(
            "PortInUse",
            "floating address %s leads to %s; disassociate it first"
                .formatted(floating.get(ADDRESS), floating.get(TARGET)));
      }
    }
  }

  /** Disassociates those that lead to a port. */
  static void release(Edit edit, AttributeMap port) {
    leadingTo(edit, port)
        .forEach(each -> TYPE.update(edit, each.id(), AttributeMap.of(PORT, null)));
  }

  static void deleteUnused(Edit edit, AttributeMap network) {
    TYPE.under(edit, TYPE.index(NETWORK), network.id())
        .filter(floating -> !floating.has(PORT))
        .forEach(floating -> TYPE.delete(edit, floating.id()));
  }

  private static String status(RecordSet records, AttributeMap floating) {
    if (!floating.has(PORT)) {
      return "DOWN";
    }
    AttributeMap router = RouterResource.TYPE.get(records, floating.text(ROUTER));
    return NeutronValues.activeIf(
        Stream.concat(
                Stream.of(PortResource.TYPE.get(records, floating.text(PORT))),
                PortResource.of(records, router, PortRecord.GATEWAY))
            .allMatch(port -> PortResource.status(records, port).equals("ACTIVE")));
  }

  private static void admit(MemberRequest request) {
    request.text(NETWORK).ifPresent(id -> request.get(NetworkResource.TYPE, id));
    request.text(PORT).ifPresent(id -> request.getOwn(PortResource.TYPE, id));
  }

  private static void allocate(Edit edit, ResourceChange change) {
    if (!change.isNew()) {
      return;
    }
    AttributeMap floating = change.next();
    AttributeMap wanted = AttributeMap.of(SUBNET, floating.get(SUBNET));
    wanted.with(IP, floating.get(ADDRESS)).values().removeIf(value -> value == null);
    AttributeMap port =
        PortResource.createFor(
            edit,
            floating,
            PortRecord.FLOATING,
            NetworkResource.external(edit, floating.text(NETWORK)).id(),
            wanted.isEmpty() ? List.of() : List.of(wanted));
    AttributeMap address = port.objects(FIXED_IPS).getFirst();
    floating.with(ADDRESS, address.get(IP)).with(SUBNET, address.get(SUBNET));
    Allocation.number(edit, TYPE, change);
  }

  private static void associate(Edit edit, ResourceChange change) {
    AttributeMap floating = change.next();
    if (change.changes(PORT) && !change.isGiven(TARGET)) {
      floating.put(TARGET, null);
    }
    if (!floating.has(PORT)) {
      if (floating.has(TARGET)) {
        throw badRequest(TARGET + " needs a port_id");
      }
      floating.put(ROUTER, null);
    } else if (change.changes(PORT) || change.changes(TARGET)) {
      AttributeMap target = target(edit, floating);
      floating.put(TARGET, target.get(IP));
      requireOnlyOne(edit, floating);
      floating.put(ROUTER, router(edit, floating, target.text(SUBNET)));
    }
  }

  /** The port's address that it leads to, with its subnet. */
  private static AttributeMap target(RecordSet records, AttributeMap floating) {
    AttributeMap port = PortResource.TYPE.get(records, floating.text(PORT));
    if (PortResource.isServicePort(port)) {
      throw badRequest("port " + port.id() + " belongs to a router or a floating address");
    }
    List<AttributeMap> candidates =
        port.objects(FIXED_IPS).stream()
            .filter(each -> !floating.has(TARGET) || each.text(IP).equals(floating.text(TARGET)))
            .toList();
    if (candidates.size() > 1) {
      throw badRequest("port " + port.id() + " has several addresses; give " + TARGET);
    }
    if (candidates.isEmpty()) {
      String which = floating.has(TARGET) ? " " + floating.get(TARGET) : "";
      throw badRequest("port " + port.id() + " has no address" + which);
    }
    return candidates.getFirst();
  }

  private static void requireOnlyOne(RecordSet records, AttributeMap floating) {
    Optional<AttributeMap> rival =
        TYPE.under(records, TYPE.index(PORT), floating.text(PORT))
            .filter(other -> !other.id().equals(floating.id()))
            .filter(other -> other.text(TARGET).equals(floating.text(TARGET)))
            .filter(other -> other.text(NETWORK).equals(floating.text(NETWORK)))
            .findFirst();
    if (rival.isPresent()) {
      throw ApiException.conflict(
          "FloatingIPPortAlreadyAssociated",
          floating.get(TARGET) + " already has the floating address " + rival.get().get(ADDRESS));
    }
  }

  /** Of several routers, hosts send their answers to the one at the subnet's gateway address. */
  private static String router(RecordSet records, AttributeMap floating, String subnetId) {
    Object gateway = SubnetResource.TYPE.get(records, subnetId).get("gateway_ip");
    Optional<String> network = Optional.of(floating.text(NETWORK));
    return RouterInterfaces.in(records, subnetId)
        .sorted(Comparator.comparing(p -> !PortAddresses.fixed(p, IP).getFirst().equals(gateway)))
        .map(port -> RouterResource.TYPE.get(records, port.text(PortRecord.DEVICE)))
        .filter(router -> RouterResource.externalNetwork(router).equals(network))
        .map(AttributeMap::id)
        .findFirst()
        .orElseThrow(() ->
            new ApiException(
                404,
                "ExternalGatewayForFloatingIPNotFound",
                "no router connects subnet %s to the external network %s"
                    .formatted(subnetId, network.get())));
  }

  private static void delete(Edit edit, AttributeMap floating) {
    PortResource.of(edit, floating, PortRecord.FLOATING)
        .forEach(port -> edit.remove(PortResource.TYPE.key(port.id())));
  }
}
