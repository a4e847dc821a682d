package io.quorate.control.neutron;

import static io.quorate.control.neutron.NeutronValues.address;
import static io.quorate.control.neutron.NeutronValues.number;
import static io.quorate.control.resource.Attribute.belongsTo;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.derived;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.CIDR;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.IPV4;
import static io.quorate.control.resource.ValueType.listOf;

import io.quorate.control.neutron.Allocation.Span;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import io.quorate.fabric.switchapp.Prefix;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Subnets, with their gateways and pools. */
final class SubnetResource {

  private static final String POOLS = "allocation_pools";
  private static final String GATEWAY = "gateway_ip";
  private static final int DHCP_PREFIX_MAX = 30;

  /** "This network", loopback and multicast. */
  private static final List<Prefix> SPECIAL =
      Stream.of("0.0.0.0/32", "127.0.0.0/8", "224.0.0.0/4").map(Prefix::parse).toList();

  private static final ValueType POOL =
      ValueType.object(required("start", IPV4, ""), required("end", IPV4, ""));

  static final ResourceType TYPE =
      ResourceType.of(
              "subnet",
              NeutronValues.NAME,
              belongsTo("network_id", NetworkResource.TYPE)
                  .seenByAllIf("shared")
                  .managedWithWhole(),
              optional(
                  "ip_version",
                  ValueType.number(4, 4).after(SubnetResource::notIpv6),
                  4,
                  "IPv6 is not supported."),
              required("cidr", CIDR, "It must not overlap another subnet of the network."),
              chosen(GATEWAY, IPV4.orNull(), "By default the first address; null for none.")
                  .editable(),
              chosen(POOLS, listOf(POOL, 64), "By default all addresses but the gateway's.")
                  .editable(),
              optional("enable_dhcp", FLAG, true, "Whether switches answer DHCP.").editable(),
              optional("dns_nameservers", listOf(IPV4, 5), List.of(), "Sent by DHCP.").editable(),
              optional("host_routes", listOf(NeutronValues.ROUTE, 20), List.of(), "Sent by DHCP.")
                  .editable(),
              derived(
                  "shared",
                  FLAG,
                  (records, subnet) ->
                      NetworkResource.TYPE.get(records, subnet.text("network_id")).get("shared"),
                  "Whether its network is."),
              constant("ipv6_address_mode", null),
              constant("ipv6_ra_mode", null),
              constant("subnetpool_id", null),
              constant("segment_id", null).forAdministrators(),
              constant("service_types", List.of()))
          .forMembers(100)
          .onWrite(SubnetResource::write)
          .onDelete(SubnetResource::delete);

  private SubnetResource() {}

  private static @Nullable Object notIpv6(@Nullable Object version) {
    if (String.valueOf(version).equals("6")) {
      throw new IllegalArgumentException("IPv6 is not supported");
    }
    return version;
  }

  static List<AttributeMap> of(RecordSet records, String networkId) {
    return TYPE.under(records, TYPE.index("network_id"), networkId).toList();
  }

  static List<Span> pools(AttributeMap subnet) {
    return subnet.objects(POOLS).stream()
        .map(pool -> new Span(number(pool.text("start")), number(pool.text("end"))))
        .toList();
  }

  /** The addresses that hosts may have. */
  static Span hosts(AttributeMap subnet) {
    Prefix prefix = NeutronValues.prefix(subnet);
    long first = number(prefix.ip());
    long last = first + Integer.toUnsignedLong(~prefix.mask());
    return prefix.reserved().isEmpty() ? new Span(first, last) : new Span(first + 1, last - 1);
  }

  private static void write(Edit edit, ResourceChange change) {
    AttributeMap subnet = change.next();
    Span hosts = hosts(subnet);
    if (change.isNew()) {
      checkPrefix(edit, subnet);
      RouterResource.withGatewayOn(edit, subnet.text("network_id"))
          .forEach(router -> RouterInterfaces.requireNoOverlap(edit, router, List.of(subnet)));
      change.choose(GATEWAY, hosts.first() < hosts.last() ? address(hosts.first()) : null);
      touchNetwork(edit, subnet);
    } else if (change.changes(GATEWAY)) {
      requireGatewayFree(
          edit,
          change.before(),
          PortResource::isServicePort,
          "remove the subnet from its router first");
      requireGatewayFree(edit, subnet, PortResource::isExternal, "choose another address");
    }
    if (subnet.flag("enable_dhcp") && NeutronValues.prefix(subnet).length() > DHCP_PREFIX_MAX) {
      throw ApiException.invalid("a subnet with DHCP needs a prefix of at most /30");
    }
    if (subnet.has(GATEWAY) && !hosts.contains(number(subnet.text(GATEWAY)))) {
      throw ApiException.invalid(
          "the gateway %s is not a host address of %s"
              .formatted(subnet.get(GATEWAY), subnet.get("cidr")));
    }
    change.choose(POOLS, defaultPools(subnet, hosts));
    checkPools(subnet, hosts);
    NeutronValues.requireDistinct(
        subnet.texts("dns_nameservers"), each -> each, "InvalidInput", "the name server");
    NeutronValues.requireDistinct(
        subnet.objects("host_routes"),
        route -> route.text("destination") + " via " + route.text("nexthop"),
        "InvalidInput",
        "the route to");
  }

  private static void checkPrefix(RecordSet records, AttributeMap subnet) {
    Prefix prefix = NeutronValues.prefix(subnet);
    if (SPECIAL.stream().anyMatch(prefix::overlaps)) {
      throw ApiException.invalid(prefix + " contains 0.0.0.0, loopback or multicast addresses");
    }
    for (AttributeMap other : of(records, subnet.text("network_id"))) {
      if (NeutronValues.prefix(other).overlaps(prefix)) {
        throw ApiException.invalid(
            "%s overlaps with another subnet: %s of %s"
                .formatted(prefix, other.get("cidr"), other.id()));
      }
    }
  }

  /** Refuses if a port of a certain kind has the gateway's address. */
  private static void requireGatewayFree(
      RecordSet records, AttributeMap subnet, Predicate<AttributeMap> kind, String advice) {
    if (!subnet.has(GATEWAY)) {
      return;
    }
    Optional<String> port =
        PortAddresses.holder(records, subnet.text("network_id"), subnet.text(GATEWAY))
            .filter(id -> kind.test(PortResource.TYPE.get(records, id)));
    if (port.isPresent()) {
      throw ApiException.conflict(
          "GatewayIpInUse",
          "the gateway %s is in use by port %s; %s"
              .formatted(subnet.get(GATEWAY), port.get(), advice));
    }
  }

  private static List<AttributeMap> defaultPools(AttributeMap subnet, Span hosts) {
    long gateway = subnet.has(GATEWAY) ? number(subnet.text(GATEWAY)) : hosts.first() - 1;
    return Stream.of(new Span(hosts.first(), gateway - 1), new Span(gateway + 1, hosts.last()))
        .filter(span -> span.first() <= span.last())
        .map(s -> AttributeMap.of("start", address(s.first())).with("end", address(s.last())))
        .toList();
  }

  private static void checkPools(AttributeMap subnet, Span hosts) {
    long end = -1;
    for (Span span :
        pools(subnet).stream().sorted(Comparator.comparingLong(Span::first)).toList()) {
      String pool = "the pool " + address(span.first()) + "-" + address(span.last());
      if (span.first() > span.last()) {
        throw new ApiException(400, "InvalidAllocationPool", pool + " ends before it starts");
      }
      if (!hosts.contains(span.first()) || !hosts.contains(span.last())) {
        throw new ApiException(
            400,
            "OutOfBoundsAllocationPool",
            pool + " exceeds the host addresses of " + subnet.get("cidr"));
      }
      if (span.first() <= end) {
        throw ApiException.conflict("OverlappingAllocationPools", pool + " overlaps another");
      }
      if (subnet.has(GATEWAY) && span.contains(number(subnet.text(GATEWAY)))) {
        throw ApiException.conflict(
            "GatewayConflictWithAllocationPools",
            pool + " contains the gateway " + subnet.get(GATEWAY));
      }
      end = span.last();
    }
  }

  private static void delete(Edit edit, AttributeMap subnet) {
    Optional<String> port = Allocation.holder(edit, PortAddresses.BY_SUBNET, subnet.id());
    if (port.isPresent()) {
      throw ApiException.conflict(
          "SubnetInUse",
          "subnet %s is in use by port %s; delete its ports first"
              .formatted(subnet.id(), port.get()));
    }
    Allocation.forget(edit, subnet.id());
    touchNetwork(edit, subnet);
  }

  /** A network shows its subnets, so its revision changes with them. */
  private static void touchNetwork(Edit edit, AttributeMap subnet) {
    ResourceType networks = NetworkResource.TYPE;
    networks.find(edit, subnet.text("network_id")).ifPresent(each -> networks.save(edit, each));
  }
}
