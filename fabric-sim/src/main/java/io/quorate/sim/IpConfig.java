package io.quorate.sim;

import io.quorate.fabric.packet.Ipv4Address;
import java.util.List;

/**
 * A host's IPv4 settings.
 *
 * @param address 0 while the host has no lease
 * @param gateway 0 for none
 * @param routes to networks that are not reached through the gateway
 */
public record IpConfig(int address, int prefixLength, int gateway, List<Route> routes) {

  /** A network behind a neighbour. */
  public record Route(int network, int prefixLength, int via) {}

  public IpConfig(int address, int prefixLength, int gateway) {
    this(address, prefixLength, gateway, List.of());
  }

  public static final IpConfig NONE = new IpConfig(0, 0, 0);

  /** The address to resolve by ARP for a destination; 0 if there is no route. */
  public int nextHop(int destination) {
    if (address == 0) {
      return 0;
    }
    boolean onLink = ((destination ^ address) & Ipv4Address.prefixMask(prefixLength)) == 0;
    int nextHop = onLink ? destination : gateway;
    int longest = onLink ? prefixLength : -1;
    for (Route route : routes) {
      int mask = Ipv4Address.prefixMask(route.prefixLength());
      if (route.prefixLength() > longest && (destination & mask) == route.network()) {
        nextHop = route.via();
        longest = route.prefixLength();
      }
    }
    return nextHop;
  }

  /** True for 255.255.255.255 and for the subnet's broadcast address. */
  public boolean isBroadcast(int destination) {
    return destination == -1
        || (prefixLength < 31 && destination == (address | ~Ipv4Address.prefixMask(prefixLength)));
  }

  @Override
  public String toString() {
    return address == 0 ? "no lease" : Ipv4Address.format(address) + "/" + prefixLength;
  }
}
