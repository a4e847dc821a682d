package io.quorate.fabric;

import io.quorate.base.file.AddressWords;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.fabric.flow.VxlanPort;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Vxlan;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.StringJoiner;

/** Reads, checks and writes the {@code vxlan} settings of ports. */
final class VxlanFields {
  static final String KEY = "vxlan";

  private static final int PREFIX_DEFAULT = 24;

  /**
   * The table {@code vxlan} of a switch's port.
   *
   * <dl>
   *   <dt>{@code ip}
   *   <dd>The endpoint's address and prefix in the underlay. Required.
   *   <dt>{@code gateway}
   *   <dd>Its router to endpoints in other subnets.
   *   <dt>{@code remote}
   *   <dd>The only endpoint that it sends to and accepts from. Default: flows set {@code tun_dst}.
   *   <dt>{@code vni}
   *   <dd>The only network that it carries. Default: flows set {@code tun_id}.
   * </dl>
   */
  private static final List<String> KEYS = List.of("ip", "gateway", "remote", "vni");

  private VxlanFields() {}

  static VxlanPort read(Entry entry) {
    Fields fields = entry.fields("a VXLAN port", KEYS);
    Entry ip = fields.need("ip", "ip: 192.168.0.1/24");
    int address = Addresses.parseIpv4(ip);
    int prefix = AddressWords.prefixLength(ip.text("an address"), PREFIX_DEFAULT);
    int mask = Ipv4Address.prefixMask(prefix);
    String advice = "write another address in " + Ipv4Address.format(address & mask) + "/" + prefix;
    Entry gateway = fields.get("gateway");
    int router = gateway == null ? 0 : Addresses.parseIpv4(gateway);
    if (gateway != null && (router == address || ((router ^ address) & mask) != 0)) {
      throw gateway.bad("the gateway must be a neighbour in the port's subnet", advice);
    }
    Entry remote = fields.get("remote");
    int peer = remote == null ? VxlanPort.ANY_REMOTE : Addresses.parseIpv4(remote);
    if (remote != null && peer == address) {
      throw remote.bad("the tunnel leads to its own address", "write that of the other endpoint");
    }
    if (remote != null && router == 0 && ((peer ^ address) & mask) != 0) {
      throw remote.bad("the remote endpoint is outside the port's subnet", "add a gateway");
    }
    Entry vni = fields.get("vni");
    int network =
        vni == null ? VxlanPort.ANY_VNI : (int) Units.count(vni, "networks", 0, Vxlan.VNI_MAX);
    return new VxlanPort(address, prefix, router, peer, network);
  }

  /** Refuses tunnels beside Paxos, and endpoints whose address is taken. */
  static void check(Fabric fabric, Nodes nodes) {
    LinkPorts plugs = new LinkPorts(fabric);
    Map<Integer, String> owners = new LinkedHashMap<>();
    fabric.hosts().forEach(host -> owners.put(host.ipv4(), "host " + host.name()));
    for (Switch each : fabric.switches()) {
      for (Switch.Port port : each.ports()) {
        VxlanPort tunnel = port.tunnel();
        if (tunnel == null) {
          continue;
        }
        String name = "port " + port.number() + " of " + each.name();
        Entry where = nodes.where(each.name());
        if (fabric.hasPaxos()) {
          throw where.bad(name + " is a VXLAN port, and the fabric has \"paxos\"", "remove either");
        }
        if (!nodes.isSwitch(port.peer())) {
          throw where.bad(name + " is a VXLAN port and leads to a host", "link it to a switch");
        }
        Link link = plugs.link(each.name(), port.number());
        if (link != null && link.bfdIntervalNs() > 0) {
          throw where.bad(
              name + " is a VXLAN port, whose endpoint does not speak BFD",
              "write \"bfd: no\" on the link " + link.name());
        }
        String owner = owners.put(tunnel.address(), name);
        if (owner != null) {
          throw where.bad(
              name + " and " + owner + " both have the address " + tunnel.ip(), "change one");
        }
      }
    }
  }

  /** The keys and values that {@link #read} turns into this port. */
  static SequencedMap<String, String> of(VxlanPort port) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("ip", port.ip() + "/" + port.prefixLength());
    if (port.gateway() != 0) {
      fields.put("gateway", Ipv4Address.format(port.gateway()));
    }
    if (port.remote() != VxlanPort.ANY_REMOTE) {
      fields.put("remote", Ipv4Address.format(port.remote()));
    }
    if (port.vni() != VxlanPort.ANY_VNI) {
      fields.put("vni", Integer.toString(port.vni()));
    }
    return fields;
  }

  static String yaml(VxlanPort port) {
    StringJoiner text = new StringJoiner(", ", KEY + ": {", "}");
    of(port).forEach((key, value) -> text.add(key + ": " + value));
    return text.toString();
  }
}
