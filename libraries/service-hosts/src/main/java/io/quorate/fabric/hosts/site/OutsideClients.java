package io.quorate.fabric.hosts.site;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.packet.MacAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The addresses of clients that are not in the fabric file, and that come through {@code --listen}.
 * All outside clients of one switch share one address, which leads the replies back to that switch.
 * The addresses are stored in logs, so they never change.
 */
public final class OutsideClients {
  /** RFC 2544 keeps these addresses off the Internet. */
  public static final String NETWORK = "198.19.0.0/16";

  private static final int FIRST_ADDRESS = 198 << 24 | 19 << 16 | 1;

  private OutsideClients() {}

  /** The address under which servers see the outside clients of this switch. */
  public static int address(Fabric fabric, String switchName) {
    return FIRST_ADDRESS
        + fabric.switches().stream().map(Switch::name).toList().indexOf(switchName);
  }

  /**
   * Returns one placeholder host for the outside clients of each switch that runs Paxos or has
   * clients. The placeholder reuses a MAC address that is already routed to that switch.
   */
  public static List<Host> of(Fabric service) {
    List<Host> all = new ArrayList<>();
    for (int index = 0; index < service.switches().size(); index++) {
      String name = service.switches().get(index).name();
      int node = service.group().node(name);
      Optional<Host> client = declaredClient(service, name);
      if (client.isPresent() || node > 0) {
        long mac =
            client
                .map(Host::mac)
                .orElseGet(() -> MacAddress.ofPaxosNode(service.group().id(), node));
        all.add(new Host("outside-" + name, Host.Role.CLIENT, name, FIRST_ADDRESS + index, mac));
      }
    }
    return all;
  }

  /** The first client that the fabric file puts on this switch. */
  public static Optional<Host> declaredClient(Fabric fabric, String switchName) {
    return fabric.hosts().stream()
        .filter(each -> each.role() == Host.Role.CLIENT && each.attachedTo().equals(switchName))
        .findFirst();
  }
}
