package io.quorate.fabric;

import static io.quorate.fabric.NodeNames.yaml;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Units;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints a fabric as YAML, one line for each thing, with nothing left to defaults. */
final class FabricWriter {

  private final StringBuilder out = new StringBuilder();

  private final boolean hidesUsualBatches;

  private FabricWriter(boolean hidesUsualBatches) {
    this.hidesUsualBatches = hidesUsualBatches;
  }

  static String write(Fabric fabric, boolean hidesUsualBatches) {
    FabricWriter writer = new FabricWriter(hidesUsualBatches);
    writer.line("fabric: %s", fabric.name());
    writer.line("mtu: %s bytes", fabric.mtuBytes());
    if (fabric.baseline() != Baseline.SWITCHES) {
      writer.line("%s: %s", Baseline.KEY, fabric.baseline().word());
    }
    if (fabric.countsOnlyLinks()) {
      writer.line("%s", FixedRouting.LINE);
    }
    writer.costs(fabric.costs());
    if (fabric.services().size() == 1) {
      writer.service(fabric.service());
      writer.group(fabric.group());
    } else if (fabric.hasPaxos()) {
      writer.services(fabric);
    }
    writer.line("%nswitches:");
    fabric.switches().forEach(writer::node);
    writer.line("%nhosts:");
    fabric.hosts().forEach(host -> writer.host(fabric, host));
    writer.line("%nlinks:");
    fabric.links().forEach(writer::link);
    if (!fabric.flows().isEmpty()) {
      writer.line("%nflows:");
      fabric.flows().forEach(flow -> writer.line("  - '%s'", flow.text().replace("'", "''")));
    }
    PipelineDesign pipeline = fabric.pipeline();
    if (pipeline != null) {
      writer.line("%npipeline:");
      pipeline.apps().forEach(app -> writer.line("  %s", app.yaml()));
    }
    if (pipeline != null || !fabric.controllerLatency().equals(Fabric.CONTROLLER_LATENCY_DEFAULT)) {
      writer.line("%ncontroller: {latency: %s}", LinkFields.text(fabric.controllerLatency()));
    }
    if (!fabric.expect().isEmpty()) {
      writer.line("%nexpect:");
      fabric.expect().forEach(writer::expectation);
    }
    Sampling sampling = fabric.sampling();
    if (sampling != null) {
      writer.line("%nsampling:");
      writer.out.append(sampling.yaml().indent(2));
    }
    return writer.out.toString();
  }

  private void costs(Costs costs) {
    if (!costs.equals(Costs.NONE)) {
      line("%s", costs.yaml());
    }
  }

  private void expectation(Expectation rule) {
    line(
        "  - {from: %s, to: %s%s, reach: %s}",
        yaml(rule.from()),
        rule.to(),
        rule.port() == null ? "" : ", port: " + rule.port(),
        rule.reach() ? "yes" : "no");
  }

  private void host(Fabric fabric, Host host) {
    line(
        "  - {%s: %s, on: %s, ip: %s, mac: \"%s\"%s%s%s}",
        switch (host.role()) {
          case CLIENT -> fabric.hasPaxos() ? "client" : "host";
          case SERVICE -> "service-host";
          case PLAIN -> "host";
        },
        yaml(host.name()),
        switchesOf(fabric, host),
        host.usesDhcp()
            ? HostReader.DHCP
            : host.ip()
                + (fabric.hasPaxos() && host.prefixLength() == 0 ? "" : "/" + host.prefixLength()),
        MacAddress.format(host.mac()),
        host.role() == Host.Role.SERVICE && !fabric.others().isEmpty()
            ? ", group: " + host.group()
            : "",
        host.gateway() == 0 ? "" : ", gateway: " + Ipv4Address.format(host.gateway()),
        (host.listens().isEmpty() ? "" : ", listen: " + host.listens())
            + (host.aliases().isEmpty()
                ? ""
                : ", aliases: " + host.aliases().stream().map(Ipv4Address::format).toList()));
  }

  /** A list of groups, each with its service in its own table. */
  private void services(Fabric fabric) {
    line("%npaxos:");
    for (Tenant each : fabric.services()) {
      FabricWriter group = new FabricWriter(hidesUsualBatches);
      group.group(each.group());
      FabricWriter service = new FabricWriter(hidesUsualBatches);
      service.service(each.service());
      line("  - service:");
      service.keys().forEach(key -> line("      %s", key));
      group.keys().forEach(key -> line("    %s", key));
    }
  }

  /** The lines below the heading that was written first, without their indentation. */
  private List<String> keys() {
    return out.toString().lines().filter(each -> each.startsWith(" ")).map(String::strip).toList();
  }

  private void service(Service service) {
    line("%nservice:");
    line("  ip: %s", Ipv4Address.format(service.ipv4()));
    line("  mac: \"%s\"", MacAddress.format(service.mac()));
    line("  port: %s", service.udpPort());
    line(
        "  delivery: %s",
        switch (service.delivery()) {
          case PACKETS -> "packets";
          case STATE_MACHINE -> "state machine";
        });
    if (service.delivery() == Service.Delivery.PACKETS) {
      line("  agree: %s", service.agree() == Service.MAJORITY ? "majority" : service.agree());
    }
    if (service.machine() != Service.Machine.KEY_VALUE) {
      line("  machine: %s", service.machine().word());
    }
    ServiceClass own = service.own();
    if (own != null) {
      line("  class: %s", Entry.yamlText(own.type().text()));
    }
    if (own != null && own.model() != null) {
      line("  model: %s", Entry.yamlText(own.model()));
    }
  }

  private void group(PaxosGroup group) {
    line("%npaxos:");
    line("  group: %s", group.id());
    line("  members: %s", yaml(group.members()));
    if (!group.roles().learners().isEmpty()) {
      line("  learners: %s", yaml(group.roles().learners()));
    }
    if (!group.roles().standby().isEmpty()) {
      line("  standby: %s", yaml(group.roles().standby()));
    }
    line("  leader: %s", yaml(group.leader()));
    ProtocolSource protocol = group.protocol().source();
    if (protocol != null) {
      line("  protocol: %s", Entry.yamlText(protocol.text()));
    }
    if (!group.protocol().settings().isEmpty()) {
      line("  settings: %s", group.protocol().settingsYaml());
    }
    line("  tick: %s", Units.time(group.tickNs()));
    line("  heartbeat: %s ticks", group.heartbeatTicks());
    line("  election: %s..%s ticks", group.electionTicksMin(), group.electionTicksMax());
    line("  retransmit: %s ticks", group.retransmitTicks());
    line("  window: %s slots", group.windowSlots());
    line("  phase1: %s members", group.quorums().phase1());
    line("  phase2: %s members", group.quorums().phase2());
    GroupLimits limits = group.limits();
    if (hidesUsualBatches && limits.hasUsualBatches(group.windowSlots())) {
      limits = limits.withoutBatches();
    }
    line("  sessions: %s sessions", limits.sessionsMax());
    line("  in-flight: %s slots", limits.inFlightSlots());
    line("  batch: %s values", limits.batchValues());
    line("  durability: %s", group.durability().name().toLowerCase(Locale.ROOT));
    if (group.durability() == Durability.DURABLE) {
      line(
          "  disk: {sync: %s, capacity: %s bytes}",
          LinkFields.text(group.disk().sync()), group.disk().capacityBytes());
    }
    if (!group.backup().isEmpty()) {
      line("  backup: %s", yaml(group.backup()));
    }
    int handBack = group.handBackTicks();
    line("  hand-back: %s", handBack == 0 ? PaxosReader.NEVER : handBack + " ticks");
    reads(group.reads());
  }

  private void reads(Reads reads) {
    ReadsReader.lines(reads).forEach(each -> line("  %s", each));
  }

  private void node(Switch node) {
    StringBuilder ports = new StringBuilder();
    for (Switch.Port port : node.ports()) {
      ports.append(ports.isEmpty() ? "" : ", ").append(port.number()).append(": ");
      String more =
          (port.name().equals(port.peer()) ? "" : ", name: " + yaml(port.name()))
              + (port.tunnel() == null ? "" : ", " + VxlanFields.yaml(port.tunnel()));
      ports.append(more.isEmpty() ? yaml(port.peer()) : "{to: " + yaml(port.peer()) + more + "}");
    }
    line(
        "  - {name: %s, ports: {%s}%s%s}",
        yaml(node.name()),
        ports,
        node.isHost() ? ", host: yes" : "",
        node.position() == null ? "" : ", position: " + node.position().yaml());
  }

  private static String switchesOf(Fabric fabric, Host host) {
    List<String> all = new ArrayList<>();
    for (Link link : fabric.links()) {
      if (link.a().equals(host.name()) || link.b().equals(host.name())) {
        all.add(link.a().equals(host.name()) ? link.b() : link.a());
      }
    }
    all.remove(host.attachedTo());
    all.addFirst(host.attachedTo());
    return all.size() == 1 ? yaml(host.attachedTo()) : yaml(all);
  }

  private void link(Link link) {
    line("  - name: %s", yaml(link.name()));
    line("    between: [%s, %s]", yaml(link.a()), yaml(link.b()));
    line("    latency: %s", LinkFields.text(link.latency()));
    line("    bandwidth: %s", Units.bandwidth(link.bitsPerSecond()));
    line("    queue: %s frames", link.queueFrames());
    line("    loss: %s", Units.probability(link.loss()));
    if (link.burstBytes() > 0) {
      line("    burst: %s bytes", link.burstBytes());
    }
    if (link.backup()) {
      line("    backup: yes");
    }
    if (link.bfdIntervalNs() > 0) {
      line("    bfd: %s", Units.time(link.bfdIntervalNs()));
    }
  }

  private void line(String format, Object... arguments) {
    out.append(String.format(Locale.ROOT, format.replace("%n", "\n"), arguments)).append('\n');
  }
}
