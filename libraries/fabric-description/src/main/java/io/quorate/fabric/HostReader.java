package io.quorate.fabric;

import io.quorate.base.file.AddressWords;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the addresses, gateways and listening ports of hosts. */
final class HostReader {

  static final String DHCP = "dhcp";

  private static final int PREFIX_DEFAULT = 24;

  /** Hosts without {@code ip} share 10.0.0.0/8, as in Mininet. */
  private static final int PREFIX_OF_ASSIGNED = 8;

  private final Addresses addresses = new Addresses();
  private final Map<String, Integer> givenIps = new LinkedHashMap<>();
  private final Map<String, Long> givenMacs = new LinkedHashMap<>();
  private int dhcpHosts;

  /** With VLANs an address may repeat; the VLAN app checks that its hosts are apart. */
  private final boolean hasVlans;

  /** Reserves the addresses that the file gives, so that no default collides with one. */
  HostReader(List<Nodes.HostDraft> drafts, List<Host> running, boolean hasVlans) {
    this.hasVlans = hasVlans;
    drafts.forEach(this::reserveGiven);
    running.forEach(this::keep);
  }

  /** The addresses of a host that has left stay reserved too: others may have cached them. */
  private void keep(Host running) {
    boolean assigned = running.prefixLength() == PREFIX_OF_ASSIGNED || running.prefixLength() == 0;
    if (!running.usesDhcp() && addresses.reserveIpv4(running.ipv4()) && assigned) {
      givenIps.putIfAbsent(running.name(), running.ipv4());
    }
    if (addresses.reserveMac(running.mac())) {
      givenMacs.putIfAbsent(running.name(), running.mac());
    }
  }

  Addresses addresses() {
    return addresses;
  }

  static boolean isDhcp(@Nullable Entry ip) {
    return ip != null && ip.word("an address, like 10.0.1.7/24, or dhcp").equals(DHCP);
  }

  private void reserveGiven(Nodes.HostDraft draft) {
    Entry ip = draft.fields().get("ip");
    Entry mac = draft.fields().get("mac");
    if (ip != null) {
      givenIps.put(draft.name(), isDhcp(ip) ? 0 : givenIpv4(ip));
    }
    if (mac != null) {
      givenMacs.put(draft.name(), addresses.mac(mac));
    }
  }

  private int givenIpv4(Entry ip) {
    int address = Addresses.parseIpv4(ip);
    return hasVlans && givenIps.containsValue(address) ? address : addresses.ipv4(ip);
  }

  /** A client or service host for which the fabric answers ARP, so that it needs no subnet. */
  Host withoutSubnet(Nodes.HostDraft draft, int group) {
    for (String key : List.of("gateway", "listen", "aliases")) {
      Entry given = draft.fields().key(key);
      if (given != null) {
        throw given.bad(
            Entry.quoted(key) + " is not for service hosts, which only the service reaches",
            "remove it");
      }
    }
    return new Host(draft.name(), draft.role(), draft.on(), ipv4(draft), mac(draft), group);
  }

  private int ipv4(Nodes.HostDraft draft) {
    return givenIps.computeIfAbsent(draft.name(), _ -> addresses.nextIpv4());
  }

  private long mac(Nodes.HostDraft draft) {
    int ip = ipv4(draft);
    return givenMacs.computeIfAbsent(
        draft.name(), _ -> addresses.freeMac(ip == 0 ? ++dhcpHosts : ip));
  }

  Host inSubnet(Nodes.HostDraft draft) {
    Fields fields = draft.fields();
    int ip = ipv4(draft);
    long mac = mac(draft);
    int prefix = ip == 0 ? 0 : prefixLength(fields.get("ip"), ip);
    return new Host(
        draft.name(),
        draft.role(),
        draft.on(),
        ip,
        mac,
        Host.EVERY,
        prefix,
        gateway(fields, ip, prefix),
        listens(fields.get("listen")),
        aliases(fields.get("aliases"), ip));
  }

  private List<Integer> aliases(@Nullable Entry given, int ip) {
    if (given == null) {
      return List.of();
    }
    if (ip == 0) {
      throw given.bad("a host without a fixed address cannot have aliases", "remove them");
    }
    return given.oneOrMore("addresses, like [198.51.100.7]").stream().map(addresses::ipv4).toList();
  }

  private static int prefixLength(@Nullable Entry given, int ip) {
    if (given == null) {
      return PREFIX_OF_ASSIGNED;
    }
    int prefix = AddressWords.prefixLength(given.text("an address"), PREFIX_DEFAULT);
    refuseSubnetAddress(given, ip, prefix);
    return prefix;
  }

  private static void refuseSubnetAddress(Entry where, int ip, int prefix) {
    AddressWords.ipv4(where::bad, Ipv4Address.format(ip) + "/" + prefix);
  }

  private static int gateway(Fields fields, int ip, int prefix) {
    Entry given = fields.get("gateway");
    if (given == null) {
      return 0;
    }
    if (ip == 0 || !fields.has("ip")) {
      throw given.bad(
          "a host without a fixed address cannot have a gateway",
          "remove it, or give an address, like \"ip: 10.0.1.7/24\"");
    }
    int gateway = Addresses.parseIpv4(given);
    int mask = Ipv4Address.prefixMask(prefix);
    if (gateway == ip || (gateway & mask) != (ip & mask)) {
      throw given.bad(
          "the gateway "
              + Ipv4Address.format(gateway)
              + (gateway == ip ? " is the host itself" : " is outside the host's subnet"),
          "write another address in " + Ipv4Address.format(ip & mask) + "/" + prefix);
    }
    refuseSubnetAddress(given, gateway, prefix);
    return gateway;
  }

  private static List<TransportPort> listens(@Nullable Entry given) {
    return given == null
        ? List.of()
        : given.oneOrMore("ports, like [tcp/80, udp/53]").stream()
            .map(TransportPort::read)
            .distinct()
            .toList();
  }
}
