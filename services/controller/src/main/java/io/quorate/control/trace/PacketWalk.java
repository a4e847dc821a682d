package io.quorate.control.trace;

import io.quorate.base.json.JsonKey;
import io.quorate.control.apps.LogicalPipeline;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.fabric.switchapp.Ip;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes a frame from one port through the switches, over tunnels and physical networks. */
@SuppressWarnings("JdkObsolete") // As in RecordSet.
final class PacketWalk {

  /** Each switch costs a copy of its tables. */
  private static final int HOPS_MAX = 16;

  @SuppressWarnings("ArrayRecordComponent")
  private record Arrival(String switchName, int port, byte[] frame, TunnelKey tunnel) {}

  private record PhysicalPort(
      @JsonKey("physical_network") String network,
      @JsonKey("interface") String interfaceName,
      @JsonKey("switch") @Nullable String switchName) {}

  private record Named(@Nullable String name) {}

  private final RecordSet records;
  private final Function<String, SwitchCopy> copier;
  private final String firstSwitch;
  private final int firstPort;
  private final Map<String, SwitchCopy> copies = new TreeMap<>();
  private final ArrayDeque<Arrival> arrivals = new ArrayDeque<>();
  private final Set<String> endings = new LinkedHashSet<>();

  PacketWalk(
      RecordSet records,
      Function<String, Entries> tables,
      List<App> stages,
      String firstSwitch,
      int firstPort) {
    this.records = records;
    this.copier = name -> new SwitchCopy(tables.apply(name), stages);
    this.firstSwitch = firstSwitch;
    this.firstPort = firstPort;
  }

  private SwitchCopy.Passage process(Arrival at) {
    return copies
        .computeIfAbsent(at.switchName(), copier)
        .process(at.frame(), at.port(), at.tunnel());
  }

  /** What the port's switch sends straight back; null if it sends nothing. */
  byte @Nullable [] answerTo(byte[] frame) {
    return process(new Arrival(firstSwitch, firstPort, frame, TunnelKey.NONE)).sent().stream()
        .filter(sent -> sent.port() == firstPort)
        .map(SwitchCopy.Sent::frame)
        .findFirst()
        .orElse(null);
  }

  LogicalPath follow(byte[] frame, String introduction) {
    List<LogicalPath.Visit> hops = new ArrayList<>();
    arrivals.add(new Arrival(firstSwitch, firstPort, frame, TunnelKey.NONE));
    while (!arrivals.isEmpty() && hops.size() < HOPS_MAX) {
      Arrival at = arrivals.remove();
      SwitchCopy.Passage passage = process(at);
      List<LogicalPath.Exit> exits =
          passage.sent().stream().flatMap(sent -> leave(at.switchName(), sent).stream()).toList();
      String entrance =
          interfaceAt(at.switchName(), at.port()).map(InterfaceRecord::name).orElse("");
      hops.add(new LogicalPath.Visit(at.switchName(), entrance, passage.steps(), exits));
    }
    if (!arrivals.isEmpty()) {
      endings.add("not followed beyond " + HOPS_MAX + " switches");
    } else if (endings.isEmpty()) {
      LogicalPath.Visit last = hops.getLast();
      endings.add("dropped by " + last.steps().getLast().stage() + " on " + last.switchName());
    }
    return new LogicalPath(PacketText.of(frame), hops, introduction + String.join("; ", endings));
  }

  private Optional<LogicalPath.Exit> leave(String switchName, SwitchCopy.Sent sent) {
    String packet = PacketText.of(sent.frame());
    if (sent.port() == Ports.CONTROLLER) {
      String reason = LogicalPipeline.reasonForPacketIn(sent.tunnel()).orElse("an app handles it");
      endings.add("sent to the controller by " + switchName + ", because " + reason);
      return Optional.of(new LogicalPath.Exit("controller", null, reason, packet));
    }
    return interfaceAt(switchName, sent.port())
        .map(by -> {
          if (by.tunnel()) {
            return new LogicalPath.Exit("tunnel", by.name(), tunnel(switchName, sent), packet);
          }
          return by.ifaceId().isEmpty()
              ? new LogicalPath.Exit("physical", by.name(), broadcast(by, sent.frame()), packet)
              : new LogicalPath.Exit("port", by.name(), deliver(by), packet);
        });
  }

  /** Returns the port's id. */
  private String deliver(InterfaceRecord by) {
    String id =
        records.ids(Binding.BY_INTERFACE, by.switchName() + "/" + by.name()).stream()
            .findFirst()
            .orElse(by.ifaceId());
    String name =
        records
            .find(Named.class, PortRecord.PREFIX + id)
            .map(Named::name)
            .filter(it -> !it.isEmpty())
            .orElse(id);
    endings.add("delivered to port " + name + " on " + by.switchName());
    return id;
  }

  /** Returns the switch at the other end. */
  private String tunnel(String from, SwitchCopy.Sent sent) {
    String address = new Ip(sent.tunnel().destination()).toString();
    String source =
        records.find(SwitchRecord.class, SwitchRecord.key(from)).orElseThrow().tunnelIp();
    SwitchRecord peer =
        all(SwitchRecord.class, SwitchRecord.PREFIX)
            .filter(each -> each.tunnelIp().equals(address))
            .findFirst()
            .orElse(null);
    InterfaceRecord port =
        peer == null
            ? null
            : interfaces(peer.name()).filter(InterfaceRecord::tunnel).findFirst().orElse(null);
    if (port == null || source.isEmpty()) {
      endings.add("lost after " + from + ", because no tunnel leads to the next switch");
      return address;
    }
    TunnelKey key = sent.tunnel();
    TunnelKey arriving = new TunnelKey(key.id(), Ip.parse(source).bits(), key.destination());
    arrivals.add(new Arrival(port.switchName(), port.ofport(), sent.frame(), arriving));
    return port.switchName();
  }

  /** All other switches of the physical network may get the frame. Returns that network. */
  private String broadcast(InterfaceRecord from, byte[] frame) {
    String network = physicalNetworkOf(from);
    endings.add("sent into physical network " + network + " by " + from.switchName());
    all(SwitchRecord.class, SwitchRecord.PREFIX)
        .filter(each -> !each.name().equals(from.switchName()))
        .flatMap(each ->
            all(PhysicalPort.class, "physical_ports/")
                .filter(port -> port.network().equals(network) && isOn(port, each.name()))
                .map(port -> InterfaceRecord.key(each.name(), port.interfaceName())))
        .distinct()
        .flatMap(key -> records.find(InterfaceRecord.class, key).stream())
        .forEach(
            to -> arrivals.add(new Arrival(to.switchName(), to.ofport(), frame, TunnelKey.NONE)));
    return network;
  }

  private String physicalNetworkOf(InterfaceRecord plugged) {
    return all(PhysicalPort.class, "physical_ports/")
        .filter(
            port -> port.interfaceName().equals(plugged.name()) && isOn(port, plugged.switchName()))
        .min(Comparator.comparing(port -> port.switchName() == null))
        .map(PhysicalPort::network)
        .orElse(plugged.name());
  }

  private static boolean isOn(PhysicalPort port, String switchName) {
    return port.switchName() == null || switchName.equals(port.switchName());
  }

  private Optional<InterfaceRecord> interfaceAt(String switchName, int ofport) {
    return interfaces(switchName).filter(each -> each.ofport() == ofport).findFirst();
  }

  private Stream<InterfaceRecord> interfaces(String switchName) {
    return all(InterfaceRecord.class, InterfaceRecord.prefix(switchName));
  }

  private <T extends Record> Stream<T> all(Class<T> type, String prefix) {
    return records.under(prefix).values().stream().map(json -> RecordSet.parse(type, json));
  }
}
