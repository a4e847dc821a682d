package io.quorate.cli;

import io.quorate.base.file.Units;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.mininet.RoutedClient;
import io.quorate.paxos.Durability;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells which roles and timeouts an attachment has, and which option changes each. */
final class AttachChoices {

  private final Fabric fabric;
  private final PaxosGroup group;
  private final List<String> routed;

  AttachChoices(AttachedFabric attached) {
    this.fabric = attached.fabric();
    this.group = fabric.group();
    this.routed = attached.routedClients().stream().map(RoutedClient::name).toList();
  }

  String text() {
    return Stream.of(
            "replicas: %s (--switches); %s leads first (--leader); %s"
                .formatted(String.join(", ", group.acceptors()), group.leader(), state()),
            limit(),
            listed("on standby: %s (--standby)", group.roles().standby().stream()),
            listed(
                "replicas without a vote, which deliver to service hosts: %s",
                group.roles().learners().stream()),
            listed(
                "switches that only forward: %s",
                fabric.switches().stream()
                    .map(Switch::name)
                    .filter(each -> !group.members().contains(each))),
            listed(
                "links that the spanning tree blocks: %s",
                fabric.links().stream().filter(Link::backup).map(Link::name)),
            listed(
                "clients: %s (--clients)",
                hosts(Host.Role.CLIENT)
                    .map(each -> routed.contains(each) ? each + " behind a router" : each)),
            listed("service hosts: %s (--hosts), at " + address(), hosts(Host.Role.SERVICE)),
            limitOfHosts(fabric),
            fabric.ownProtocol() == null ? timeouts() : "")
        .filter(each -> !each.isEmpty())
        .map(each -> each + System.lineSeparator())
        .collect(Collectors.joining());
  }

  private String state() {
    return group.durability() == Durability.DURABLE
        ? "state on disk"
        : "state in memory" + (fabric.baseline().isReplicated() ? " (--durable)" : "");
  }

  private String limit() {
    if (!fabric.baseline().isReplicated()) {
      return "";
    }
    return switch (group.acceptors().size()) {
      case 1 -> "with one replica, the service stops while it is down; three survive one failure";
      case 2 ->
          "with two replicas, the service stops while either is down or cut off; three survive one failure";
      default -> "";
    };
  }

  /** Empty if the hosts of this service tolerate a fault. */
  static String limitOfHosts(Fabric service) {
    long hosts = service.hosts().stream().filter(service::serves).count();
    boolean needsMajority = service.service().agree() != 1;
    return hosts == 0 || hosts >= (needsMajority ? 3 : 2) || !service.baseline().isReplicated()
        ? ""
        : "with fewer than %s service hosts, no fault is tolerated: the service stops while one is down or cut off"
            .formatted(needsMajority ? "three" : "two");
  }

  private String address() {
    return "%s:%s (--service)"
        .formatted(Ipv4Address.format(fabric.service().ipv4()), fabric.service().udpPort());
  }

  private String timeouts() {
    return "election timeout: %s (--election-timeout)%s"
        .formatted(
            Units.times(
                group.electionTicksMin() * group.tickNs(),
                group.electionTicksMax() * group.tickNs()),
            group.members().size() == 1
                ? ""
                : "; a round trip between replicas takes up to "
                    + Units.time(new RoundTrips(fabric).ticks(group) * group.tickNs()));
  }

  private Stream<String> hosts(Host.Role role) {
    return fabric.hosts().stream().filter(each -> each.role() == role).map(Host::name);
  }

  private static String listed(String format, Stream<String> names) {
    String all = names.collect(Collectors.joining(", "));
    return all.isEmpty() ? "" : format.formatted(all);
  }
}
