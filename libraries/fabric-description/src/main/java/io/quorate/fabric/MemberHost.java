package io.quorate.fabric;

import java.util.ArrayList;
import java.util.List;

/**
 * An end host that runs a member, by the file or by a {@link Baseline}. The fabric lists it among
 * the switches, since it runs a switch's programs. It has one link to a real switch, and so carries
 * no transit.
 *
 * @param name of the member
 * @param switchName the switch that it is on
 * @param link between the two
 */
public record MemberHost(String name, String switchName, Link link) {

  /** The link between a member and the server on the same host. */
  static final LinkFields NO_DISTANCE =
      new LinkFields(new Latency.Constant(0), 0, Costs.QUEUE_MESSAGES, 0, 0);

  /** True if the link is that of a host for which the file names no properties. */
  public boolean hasDefaultLink() {
    return LinkFields.of(link).equals(LinkFields.OF_HOST.ofMember());
  }

  /** True if a server with this link to the node runs on the processor of that node's member. */
  public static boolean sharesProcessor(Fabric fabric, Switch node, Link ofServer) {
    return (node.isHost() || !fabric.baseline().isReplicated())
        && ofServer.latency().equals(NO_DISTANCE.latency());
  }

  /** In the order of the links. */
  public static List<MemberHost> in(Fabric fabric) {
    List<String> members =
        fabric.switches().stream().filter(Switch::isHost).map(Switch::name).toList();
    if (members.isEmpty()) {
      return List.of();
    }
    List<MemberHost> all = new ArrayList<>();
    for (Link link : fabric.switchLinks()) {
      if (members.contains(link.a())) {
        all.add(new MemberHost(link.a(), link.b(), link));
      } else if (members.contains(link.b())) {
        all.add(new MemberHost(link.b(), link.a(), link));
      }
    }
    return all;
  }
}
