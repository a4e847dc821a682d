package io.quorate.fabric;

import java.util.ArrayList;
import java.util.List;

/**
 * An end host on which a {@link Baseline} runs a member. The fabric lists it among the switches,
 * since it runs a switch's programs. It has one link to a real switch, and so carries no transit.
 *
 * @param name of the member
 * @param switchName the switch that was the member before the rewrite
 * @param link between the two
 */
public record MemberHost(String name, String switchName, Link link) {

  /** True if the link is that of a host for which the file names no properties. */
  public boolean hasDefaultLink() {
    return LinkFields.of(link).equals(LinkFields.OF_HOST.ofMember());
  }

  /** In the order of the links; none unless the fabric is a baseline on hosts. */
  public static List<MemberHost> in(Fabric fabric) {
    if (!fabric.baseline().isOnHosts()) {
      return List.of();
    }
    List<String> members =
        fabric.services().stream().flatMap(each -> each.group().members().stream()).toList();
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
