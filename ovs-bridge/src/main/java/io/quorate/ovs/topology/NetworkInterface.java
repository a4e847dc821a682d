package io.quorate.ovs.topology;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.packet.Ipv4Address;
import java.nio.file.Path;
import java.util.List;

/**
 * An interface of a network namespace.
 *
 * @param index kernel's number in its namespace
 * @param peerName the other end of the pair, if it is in the same namespace; else empty
 * @param peerIndex number of the other end in the namespace where that is; 0 if the pair is in one,
 *     or it is no pair
 * @param mac as the kernel writes it
 * @param ipv4 its first address; empty if it has none
 * @param prefixBits of that address, by which it tells who is in its network
 * @param shaped true if it has a queueing discipline, such as that of a TCLink
 * @param running true if it is up and has carrier
 */
public record NetworkInterface(
    String name,
    int index,
    String peerName,
    int peerIndex,
    String mac,
    int mtuBytes,
    String ipv4,
    int prefixBits,
    boolean shaped,
    boolean running) {

  /** All that are in a namespace; none if it cannot be entered. */
  public static List<NetworkInterface> all(Shell shell, Path namespace) {
    Shell.Outcome said = shell.attemptIn(namespace, "", "ip -j address show");
    return said.exit() != 0
        ? List.of()
        : JsonText.object("{\"all\":" + said.output() + "}").objects("all").stream()
            .filter(each -> each.has("ifname"))
            .map(NetworkInterface::read)
            .toList();
  }

  private static NetworkInterface read(JsonObject fields) {
    String ipv4 = "";
    int prefixBits = 0;
    for (JsonObject each :
        fields.has("addr_info") ? fields.objects("addr_info") : List.<JsonObject>of()) {
      if (ipv4.isEmpty() && each.has("family") && each.text("family").equals("inet")) {
        ipv4 = each.text("local");
        prefixBits = Math.toIntExact(each.number("prefixlen"));
      }
    }
    return new NetworkInterface(
        fields.text("ifname"),
        Math.toIntExact(fields.number("ifindex")),
        fields.has("link") ? fields.text("link") : "",
        fields.has("link_index") ? Math.toIntExact(fields.number("link_index")) : 0,
        fields.has("address") ? fields.text("address") : "",
        Math.toIntExact(fields.number("mtu")),
        ipv4,
        prefixBits,
        fields.has("qdisc") && !fields.text("qdisc").equals("noqueue"),
        fields.has("flags") && fields.texts("flags").contains("LOWER_UP"));
  }

  /** True if the address is in this interface's subnet. */
  public boolean isInNetwork(String address) {
    int differing = Ipv4Address.parse(address) ^ Ipv4Address.parse(ipv4);
    return Integer.numberOfLeadingZeros(differing) >= prefixBits;
  }

  public boolean hasPeer() {
    return peerIndex > 0 || !peerName.isEmpty();
  }
}
