package io.quorate.control.neutron;

import static io.quorate.control.inventory.PortRecord.FIXED_IPS;
import static io.quorate.control.inventory.PortRecord.IP;
import static io.quorate.control.inventory.PortRecord.MAC;
import static io.quorate.control.inventory.PortRecord.SUBNET;
import static io.quorate.control.neutron.NeutronValues.number;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceChange;
import io.quorate.fabric.packet.MacAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Gives one port its MAC address and its IP addresses, each unique in the network. */
final class PortAddresses {

  /** OpenStack's prefix, fa:16:3e. */
  private static final long MAC_PREFIX = 0xfa163eL << 24;

  /** By network and address, of either kind. */
  static final Index BY_ADDRESS =
      new Index(
          PortRecord.COLLECTION,
          "neutron-address",
          port ->
              Stream.concat(Stream.of(port.get(MAC)), fixed(port, IP).stream())
                  .map(address -> port.get(PortRecord.NETWORK) + " " + address)
                  .toList());

  static final Index BY_SUBNET =
      new Index(PortRecord.COLLECTION, "neutron-subnet", port -> fixed(port, SUBNET));

  private final Edit edit;
  private final AttributeMap port;
  private final String network;
  private final List<AttributeMap> subnets;

  /** The addresses that the port is to have, so far. */
  private final Set<String> claimed = new TreeSet<>();

  private PortAddresses(Edit edit, AttributeMap port) {
    this.edit = edit;
    this.port = port;
    this.network = port.text(PortRecord.NETWORK);
    this.subnets = SubnetResource.of(edit, network);
  }

  /** The addresses or the subnets of a port. */
  static List<String> fixed(Map<?, ?> port, String field) {
    return port.get(FIXED_IPS) instanceof List<?> all
        ? all.stream().map(each -> String.valueOf(((Map<?, ?>) each).get(field))).toList()
        : List.of();
  }

  /** The port that has an address. */
  static Optional<String> holder(RecordSet records, String network, String address) {
    return Allocation.holder(records, BY_ADDRESS, network + " " + address);
  }

  static void assign(Edit edit, ResourceChange change) {
    PortAddresses addresses = new PortAddresses(edit, change.next());
    addresses.assignMac();
    if (change.isGiven(FIXED_IPS)) {
      addresses.assignWanted(change.isNew() ? List.of() : change.before().objects(FIXED_IPS));
    } else if (change.isNew()) {
      addresses.assignAny();
    }
  }

  private void assignMac() {
    while (!port.has(MAC)) {
      String mac = MacAddress.format(MAC_PREFIX | edit.random().nextInt(1 << 24));
      port.put(MAC, rival(mac).isEmpty() ? mac : null);
    }
    Optional<String> rival = rival(port.text(MAC));
    if (rival.isPresent()) {
      throw ApiException.conflict(
          "MacAddressInUse", port.get(MAC) + " is in use by port " + rival.get());
    }
  }

  private Optional<String> rival(String address) {
    return holder(edit, network, address).filter(id -> !id.equals(port.id()));
  }

  private void assignAny() {
    port.put(FIXED_IPS, subnets.isEmpty() ? List.of() : List.of(allocate(network, subnets)));
  }

  /** Named addresses are claimed first, so that none of them is allocated to another entry. */
  private void assignWanted(List<AttributeMap> held) {
    List<AttributeMap> wanted = port.objects(FIXED_IPS);
    wanted.stream().filter(each -> each.has(IP)).forEach(this::claim);
    List<AttributeMap> assigned = new ArrayList<>();
    for (AttributeMap each : wanted) {
      AttributeMap subnet = subnetOf(each);
      assigned.add(
          each.has(IP)
              ? entry(subnet, each.text(IP))
              : held.stream()
                  .filter(old -> old.text(SUBNET).equals(subnet.id()))
                  .filter(old -> !claimed.contains(old.text(IP)))
                  .findFirst()
                  .orElseGet(() -> allocate(subnet.id(), List.of(subnet))));
      claimed.add(assigned.getLast().text(IP));
    }
    port.put(FIXED_IPS, assigned);
  }

  private void claim(AttributeMap wanted) {
    String address = wanted.text(IP);
    AttributeMap subnet = subnetOf(wanted);
    if (!isHost(subnet, address)) {
      throw new ApiException(
          400, "InvalidIpForSubnet", address + " is not a host address of " + subnet.get("cidr"));
    }
    if (PortResource.isExternal(port) && address.equals(subnet.get("gateway_ip"))) {
      throw NeutronValues.badRequest(
          address + " is the gateway of subnet " + subnet.id() + "; choose another address");
    }
    if (!claimed.add(address)) {
      throw ApiException.invalid("the address " + address + " is given twice");
    }
    Optional<String> rival = rival(address);
    if (rival.isPresent()) {
      throw ApiException.conflict(
          "IpAddressAlreadyAllocated", address + " is already allocated to port " + rival.get());
    }
  }

  private AttributeMap subnetOf(AttributeMap wanted) {
    if (wanted.has(SUBNET)) {
      AttributeMap subnet = SubnetResource.TYPE.get(edit, wanted.text(SUBNET));
      if (!subnet.text("network_id").equals(network)) {
        throw ApiException.invalid("subnet " + subnet.id() + " is not on network " + network);
      }
      return subnet;
    }
    if (!wanted.has(IP)) {
      throw ApiException.invalid("each of fixed_ips needs a subnet_id or an ip_address");
    }
    return containing(wanted.text(IP));
  }

  private AttributeMap containing(String address) {
    for (AttributeMap subnet : subnets) {
      if (isHost(subnet, address)) {
        return subnet;
      }
    }
    throw new ApiException(
        400,
        "InvalidIpForNetwork",
        address + " is not a host address of any subnet of network " + network);
  }

  private static boolean isHost(AttributeMap subnet, String address) {
    return SubnetResource.hosts(subnet).contains(number(address));
  }

  /** A network has a cursor of its own, so that a full subnet is not searched for each port. */
  private AttributeMap allocate(String cursor, List<AttributeMap> from) {
    OptionalLong free =
        Allocation.next(
            edit,
            cursor,
            from.stream().flatMap(subnet -> SubnetResource.pools(subnet).stream()).toList(),
            n -> isTaken(NeutronValues.address(n)));
    if (free.isEmpty()) {
      throw ApiException.conflict(
          "IpAddressGenerationFailure",
          "no address is free in " + (cursor.equals(network) ? "network " : "subnet ") + cursor);
    }
    String address = NeutronValues.address(free.getAsLong());
    return entry(containing(address), address);
  }

  private boolean isTaken(String address) {
    return claimed.contains(address) || rival(address).isPresent();
  }

  private static AttributeMap entry(AttributeMap subnet, String address) {
    return AttributeMap.of(SUBNET, subnet.id()).with(IP, address);
  }
}
