package io.quorate.simulations.control;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * What the hosts of a fabric with {@code machine: controller} run. Each is the only one on its
 * switch, and has that switch's name in faults and messages.
 *
 * @param store the service hosts, in the order of the members
 * @param controllers the clients
 * @param bridges the ordinary hosts, which run Open vSwitch
 */
record MachineRoles(List<Host> store, List<Host> controllers, List<Host> bridges) {

  /** Throws {@link BadFile} if the fabric lacks a role, or two hosts share a switch. */
  static MachineRoles of(Fabric fabric) {
    MachineRoles roles =
        new MachineRoles(
            with(fabric, Host.Role.SERVICE).stream()
                .sorted(Comparator.comparingInt(host -> fabric.group().node(host.attachedTo())))
                .toList(),
            with(fabric, Host.Role.CLIENT),
            with(fabric, Host.Role.PLAIN));
    String subject = "fabric " + fabric.name();
    List<String> places = names(fabric.hosts());
    for (String place : places) {
      if (Collections.frequency(places, place) > 1) {
        throw BadFile.whole(
            subject, place + " has more than one host", "give each host a switch of its own");
      }
    }
    if (!names(roles.store).containsAll(fabric.group().members()) || !fabric.others().isEmpty()) {
      throw BadFile.whole(
          subject,
          "the controller's store needs one group, with a service host on each member",
          "see docs/internals/controller-simulator.md");
    }
    if (roles.bridges.isEmpty()) {
      throw BadFile.whole(
          subject, "no host runs Open vSwitch", "add an ordinary host, like {host: s1, on: S1}");
    }
    return roles;
  }

  private static List<Host> with(Fabric fabric, Host.Role role) {
    return fabric.hosts().stream().filter(host -> host.role() == role).toList();
  }

  static List<String> names(List<Host> hosts) {
    return hosts.stream().map(Host::attachedTo).toList();
  }
}
