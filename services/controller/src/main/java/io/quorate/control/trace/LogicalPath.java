package io.quorate.control.trace;

import io.quorate.base.json.JsonKey;
import io.quorate.control.inventory.Binding;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Ip;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Where a packet from a port goes, by the tables that the switches should hold. It is the first
 * packet that they see: they know no connection and have learned no neighbour.
 *
 * @param packet as it is sent; an ARP request if the sender cannot resolve its next hop
 * @param summary one line
 */
public record LogicalPath(String packet, List<Visit> hops, String summary) {

  /** One passage of a switch, from the interface by which the packet enters. */
  public record Visit(
      @JsonKey("switch") String switchName,
      @JsonKey("interface") String interfaceName,
      List<Search> steps,
      List<Exit> outputs) {}

  /** The search of one table; the flow is null if none matches. */
  public record Search(int table, String stage, @Nullable String flow) {}

  /**
   * A copy that leaves a switch.
   *
   * @param kind {@code port}, {@code tunnel}, {@code physical} or {@code controller}
   * @param to the port's id, the switch at the tunnel's end, the physical network, or the reason
   */
  public record Exit(
      String kind,
      @JsonKey("interface") @Nullable String interfaceName,
      String to,
      String packet) {}

  /**
   * Follows a packet such as {@code tcp,nw_dst=10.1.0.7,tp_dst=22}.
   *
   * @param tables what a switch should hold, by its name
   * @throws IllegalArgumentException if the port is not plugged in, or the text is no packet
   */
  public static LogicalPath follow(
      RecordSet records,
      Function<String, Entries> tables,
      List<App> stages,
      String portId,
      String packetText) {
    PacketSender sender = PacketSender.of(records, portId);
    Match match = PacketSender.parse(packetText);
    byte[] frame = sender.frame(match);
    Binding binding = records.find(Binding.class, Binding.key(portId)).orElse(null);
    int ofport = binding == null ? 0 : binding.ofport(records::get);
    if (binding == null || ofport == 0) {
      throw new IllegalArgumentException(
          "port " + portId + " is on no switch; give an interface its iface-id first");
    }
    PacketWalk walk = new PacketWalk(records, tables, stages, binding.switchName(), ofport);
    if (Ethernet.destination(frame) != 0) {
      return walk.follow(frame, "");
    }
    Ip nextHop = sender.nextHop(new Ip((int) match.value(Field.IP_DST)));
    byte[] request = sender.arpRequest(nextHop.bits());
    byte[] answer = walk.answerTo(request);
    if (answer == null) {
      return walk.follow(request, "no switch knows " + nextHop + ", so the port asks by ARP: ");
    }
    Ethernet.setDestination(frame, Ethernet.source(answer));
    return walk.follow(frame, "");
  }
}
