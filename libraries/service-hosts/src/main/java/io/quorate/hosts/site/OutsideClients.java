package io.quorate.hosts.site;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.NodeNames;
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
  /**
   * The addresses that servers see for clients from outside the fabric. RFC 2544 reserves this
   * range, so no host on the Internet has such an address.
   */
  public static final String NETWORK = "198.19.0.0/16";

  private static final int FIRST_ADDRESS = 198 << 24 | 19 << 16 | 1;

  private OutsideClients() {}

  /**
   * The IP address that servers see for clients who connect to this switch from outside the fabric.
   */
  public static int address(Fabric fabric, String switchName) {
    return FIRST_ADDRESS
        + fabric.switches().stream().map(Switch::name).toList().indexOf(switchName);
  }

  /**
   * Returns placeholder hosts that stand for the clients from outside the fabric: one for each
   * switch that runs Paxos or has clients. Each reuses a MAC address that is already routed to its
   * switch.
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
        all.add(
            new Host(
                "outside-" + NodeNames.word(name),
                Host.Role.CLIENT,
                name,
                FIRST_ADDRESS + index,
                mac));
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
