package io.quorate.ovs.edge;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.site.OutsideClients;
import java.util.Optional;

/**
 * Chooses the switch that serves a machine's {@code --listen} port. In a fabric of several
 * machines, the switch must be a Paxos member, because only a member knows whether it reaches a
 * majority. On a single machine, the switch of the fabric file's first client is chosen.
 */
public final class ListeningSwitch {
  private ListeningSwitch() {}

  private static Optional<String> firstEdge(Fabric fabric) {
    return fabric.hosts().stream()
        .filter(each -> each.role() == Host.Role.CLIENT)
        .map(Host::attachedTo)
        .findFirst();
  }

  /**
   * Returns the name of the switch that serves {@code --listen} on this machine. Throws {@link
   * BadFile} if no switch can.
   */
  public static String of(Fabric fabric, Part part) {
    if (!fabric.hasPaxos() || fabric.service().delivery() != Service.Delivery.PACKETS) {
      throw BadFile.whole(
          "--listen",
          "needs a fabric whose first service has service hosts",
          "leave the option out");
    }
    Optional<String> member =
        part.switches(fabric).stream()
            .map(Switch::name)
            .filter(each -> fabric.group().node(each) > 0)
            .findFirst();
    String chosen =
        (part.isWhole() ? firstEdge(fabric) : member)
            .orElseThrow(() ->
                BadFile.whole(
                    "--listen",
                    "this machine runs no member of the group",
                    "give the option to the members' machines"));
    int address = OutsideClients.address(fabric, chosen);
    if (fabric.service().ipv4() == address
        || fabric.hosts().stream().anyMatch(each -> each.ipv4() == address)) {
      throw BadFile.whole(
          "--listen",
          "needs the address " + Ipv4Address.format(address) + ", which the fabric file uses",
          "use addresses outside " + OutsideClients.NETWORK);
    }
    return chosen;
  }
}
