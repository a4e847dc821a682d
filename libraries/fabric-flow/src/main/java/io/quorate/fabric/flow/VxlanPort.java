package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.Vxlan;
import org.jspecify.annotations.Nullable;

/**
 * A switch port of type {@code vxlan}, with its tunnel endpoint's address in the underlay.
 *
 * @param address the endpoint's IPv4 address
 * @param prefixLength of its subnet
 * @param gateway its router to other subnets; 0 for none
 * @param remote the one endpoint that the port talks to, or {@link #ANY_REMOTE}
 * @param vni the one network that the port carries, or {@link #ANY_VNI}
 */
public record VxlanPort(int address, int prefixLength, int gateway, int remote, int vni) {
  /** Flows choose by {@code tun_dst}, as with Open vSwitch's {@code remote_ip=flow}. */
  public static final int ANY_REMOTE = 0;

  /** Flows choose by {@code tun_id}, as with Open vSwitch's {@code key=flow}. */
  public static final int ANY_VNI = -1;

  private static final long MAC_PREFIX = 0x027c_0000_0000L;

  public VxlanPort {
    if (vni < ANY_VNI || vni > Vxlan.VNI_MAX) {
      throw new IllegalArgumentException("a VNI must be in 0.." + Vxlan.VNI_MAX + ", not " + vni);
    }
  }

  /** The endpoint's address in dotted form, as a flow entry needs it. */
  public String ip() {
    return Ipv4Address.format(address);
  }

  /** The endpoint's Ethernet address: 02:7c and the four bytes of its IPv4 address. */
  public long mac() {
    return MAC_PREFIX | Integer.toUnsignedLong(address);
  }

  /**
   * The packet that carries a frame, without its Ethernet destination. Null if neither the port nor
   * the key names another endpoint.
   */
  public byte @Nullable [] encapsulate(byte[] frame, TunnelKey key) {
    int to = remote == ANY_REMOTE ? key.destination() : remote;
    if (to == 0 || to == address || frame.length < Ethernet.HEADER_BYTES) {
      return null;
    }
    int network = vni == ANY_VNI ? (int) key.id() & Vxlan.VNI_MAX : vni;
    return Vxlan.frame(mac(), address, to, network, frame);
  }

  /** The tunnel fields of a frame from the underlay; null unless it is VXLAN for this port. */
  public @Nullable TunnelKey accept(byte[] outer) {
    int at = Vxlan.at(outer);
    if (at < 0
        || Ethernet.destination(outer) != mac()
        || Ethernet.isTagType(Ethernet.type(outer))) {
      return null;
    }
    int ip = Ipv4.at(outer);
    TunnelKey key =
        new TunnelKey(Vxlan.vni(outer, at), Ipv4.source(outer, ip), Ipv4.destination(outer, ip));
    boolean ours =
        key.destination() == address
            && (remote == ANY_REMOTE || remote == key.source())
            && (vni == ANY_VNI || vni == key.id());
    return ours ? key : null;
  }
}
