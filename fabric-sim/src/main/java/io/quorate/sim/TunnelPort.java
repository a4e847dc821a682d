package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Host;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.flow.VxlanPort;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A VXLAN port of a simulated switch. Towards the underlay it is a station that speaks only ARP and
 * VXLAN. As in Open vSwitch, a packet whose next hop is not resolved yet is lost.
 */
public final class TunnelPort {
  private final VxlanPort settings;
  private final HostNode station;

  TunnelPort(Simulator simulator, VxlanPort settings, Lane underlay) {
    this.settings = settings;
    String owner = underlay.from().name();
    Host description =
        new Host(
            owner,
            Host.Role.CLIENT,
            underlay.to().name(),
            settings.address(),
            settings.mac(),
            Host.EVERY,
            settings.prefixLength(),
            settings.gateway(),
            List.of());
    // The station sends only ARP of its own, which needs neither chance nor an MTU.
    this.station = new HostNode(simulator, new SeededRandom(0), description, 0);
    station.attach(underlay);
  }

  public VxlanPort settings() {
    return settings;
  }

  /** The underlay's side of the port. */
  public HostNode station() {
    return station;
  }

  /** The next hop's Ethernet address if it is known; otherwise the port asks for it. */
  public OptionalLong resolve(int endpoint) {
    int nextHop = station.config().nextHop(endpoint);
    return nextHop == 0 ? OptionalLong.empty() : station.resolve(nextHop);
  }

  /** The packet for the underlay; null without a destination, a route or a resolved next hop. */
  public byte @Nullable [] encapsulate(byte[] frame, TunnelKey key) {
    byte[] outer = settings.encapsulate(frame, key);
    if (outer == null) {
      return null;
    }
    OptionalLong mac = resolve(Ipv4.destination(outer, Ethernet.HEADER_BYTES));
    mac.ifPresent(found -> Ethernet.setDestination(outer, found));
    return mac.isPresent() ? outer : null;
  }

  /** Takes a frame from the underlay; returns its tunnel fields if the tables are to get it. */
  @Nullable TunnelKey receive(byte[] outer) {
    if (Arp.at(outer) >= 0) {
      station.receive(1, outer);
    }
    return settings.accept(outer);
  }
}
