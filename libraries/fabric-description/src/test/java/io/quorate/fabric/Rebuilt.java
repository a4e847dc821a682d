package io.quorate.fabric;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.paxos.Durability;
import java.time.Duration;

/** Says in code all that there is of a fabric with one group, and leaves nothing to defaults. */
final class Rebuilt {

  private Rebuilt() {}

  static Fabric of(Fabric fabric) {
    FabricBuilder builder = Fabric.builder(fabric.name()).mtuBytes(fabric.mtuBytes());
    for (Switch each : fabric.switches()) {
      builder.switchWithPorts(each.name(), each.ports().toArray(Switch.Port[]::new));
    }
    fabric.hosts().forEach(each -> host(builder, each));
    fabric.links().forEach(each -> builder.link(each.a(), each.b(), link -> link(link, each)));
    fabric.flows().forEach(each -> builder.flow(each.text()));
    return builder
        .group(group -> {
          group(group, fabric.group());
          timing(group, fabric.group());
          service(group, fabric.service());
        })
        .build();
  }

  private static void host(FabricBuilder builder, Host host) {
    switch (host.role()) {
      case CLIENT -> builder.client(host.attachedTo(), host.name(), one -> addresses(one, host));
      case SERVICE ->
          builder.serviceHost(
              host.attachedTo(), host.name(), one -> addresses(one, host).group(host.group()));
      case PLAIN -> throw new IllegalArgumentException("a random fabric has no plain hosts");
    }
  }

  private static HostBuilder addresses(HostBuilder builder, Host host) {
    return builder.ip(Ipv4Address.format(host.ipv4())).mac(MacAddress.format(host.mac()));
  }

  private static void link(LinkBuilder builder, Link link) {
    builder
        .name(link.name())
        .latency(link.latency())
        .bitsPerSecond(link.bitsPerSecond())
        .queueFrames(link.queueFrames())
        .loss(link.loss());
    if (link.burstBytes() > 0) {
      builder.burstBytes(link.burstBytes());
    }
    if (link.backup()) {
      builder.backup();
    }
  }

  private static void group(PaxosGroupBuilder builder, PaxosGroup group) {
    builder
        .id(group.id())
        .members(group.members().toArray(String[]::new))
        .learners(group.roles().learners().toArray(String[]::new))
        .standby(group.roles().standby().toArray(String[]::new))
        .leader(group.leader())
        .phase1(group.quorums().phase1())
        .phase2(group.quorums().phase2())
        .sessionsMax(group.limits().sessionsMax())
        .inFlightSlots(group.limits().inFlightSlots())
        .batchValues(group.limits().batchValues())
        .durability(group.durability());
    if (!group.backup().isEmpty()) {
      builder.backup(group.backup());
    }
    if (group.durability() == Durability.DURABLE) {
      builder.disk(group.disk());
    }
    if (group.reads().path() == Reads.Path.LEASE) {
      builder.lease(group.reads().lease().ticks(), group.reads().lease().driftPpm() / 1e6);
    } else {
      builder.reads(group.reads().path());
    }
  }

  private static void timing(PaxosGroupBuilder builder, PaxosGroup group) {
    builder
        .tick(Duration.ofNanos(group.tickNs()))
        .heartbeatTicks(group.heartbeatTicks())
        .electionTicks(group.electionTicksMin(), group.electionTicksMax())
        .retransmitTicks(group.retransmitTicks())
        .windowSlots(group.windowSlots())
        .handBackTicks(group.handBackTicks());
  }

  private static void service(PaxosGroupBuilder builder, Service service) {
    builder
        .serviceIp(Ipv4Address.format(service.ipv4()))
        .serviceMac(MacAddress.format(service.mac()))
        .servicePort(service.udpPort())
        .delivery(service.delivery());
    if (service.delivery() == Service.Delivery.PACKETS) {
      builder.agree(service.agree());
    } else {
      builder.machine(service.machine());
    }
  }
}
