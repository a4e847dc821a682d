package io.quorate.fabric.apps;

import io.quorate.base.file.Entry;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.Default;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.LocalAddress;
import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Range;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * IEEE 802.1Q ingress: tags untagged frames with their port's VLAN, and drops frames of VLANs that
 * the port does not carry. All later tables see tagged frames; the app that outputs a frame removes
 * the tag where {@link Port#stripsTag} says so.
 */
public class VlanApp implements SwitchApp<VlanApp.Config> {

  /** Ports are named as for {@link FabricView#port}. With no port listed, the app does nothing. */
  public record Config(
      @Range(min = 1, max = Vlans.ID_MAX) Map<String, Integer> access,
      @Range(min = 1, max = Vlans.ID_MAX) Map<String, List<Integer>> trunk,
      @Range(min = 1, max = Vlans.ID_MAX) @Default("1") int native_) {

    boolean isEmpty() {
      return access.isEmpty() && trunk.isEmpty();
    }
  }

  @Override
  public List<String> names() {
    return List.of("VLAN");
  }

  @Override
  public String owns() {
    return "VLAN tags, and the VLANs of each port";
  }

  @Override
  public List<Port> facts(FabricView now, Config config) {
    if (config.isEmpty()) {
      return List.of();
    }
    Map<Port, Port> ports = new LinkedHashMap<>();
    config.access().forEach((name, vlan) -> assign(ports, now.port(name), vlan, List.of()));
    config.trunk().forEach((name, vlans) -> assign(ports, now.port(name), config.native_(), vlans));
    List<Integer> all = new ArrayList<>(config.access().values());
    config.trunk().values().forEach(all::addAll);
    Map<List<String>, Port> listed = new LinkedHashMap<>();
    ports.values().forEach(port -> listed.putIfAbsent(ends(port), port));
    List<Integer> carried = all.stream().distinct().toList();
    for (Port port : now.allPorts()) {
      if (ports.containsKey(port)) {
        continue;
      }
      Port otherEnd = listed.get(ends(port));
      if (otherEnd == null) {
        assign(ports, port, config.native_(), port.edge() ? List.of() : carried);
      } else {
        assign(ports, port, otherEnd.untagged(), otherEnd.tagged());
      }
    }
    return List.copyOf(ports.values());
  }

  /** Equal for the ports of one host, and for both ends of all links between two switches. */
  private static List<String> ends(Port port) {
    return port.edge()
        ? List.of(port.peer())
        : Stream.of(port.switchName(), port.peer()).sorted().toList();
  }

  private static void assign(Map<Port, Port> ports, Port port, int untagged, List<Integer> vlans) {
    List<Integer> tagged =
        vlans.stream().filter(vlan -> vlan != untagged).distinct().sorted().toList();
    if (ports.put(port, port.withVlans(untagged, tagged)) != null) {
      throw new IllegalArgumentException(
          "port %s:%s is listed twice; keep it under \"access\" or under \"trunk\""
              .formatted(port.switchName(), port.name()));
    }
  }

  @Override
  public List<String> wants(SwitchView now, Config config) {
    return config.isEmpty() ? List.of() : List.of("");
  }

  @Override
  public void addGotos(Table own, SwitchView now, Config config) {
    own.refuseUnusedGotos();
    SwitchApp.super.addGotos(own, now, config);
  }

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    var _ = now.shared(VlanApp::checked, config);
    if (config.isEmpty()) {
      return;
    }
    if (own.gotos().isEmpty()) {
      throw new IllegalArgumentException(
          "no app forwards the frames that it admits; add \"goto: L2\"");
    }
    requireFirst(now);
    Register admitted = own.register("admitted");
    String admit = Table.join(admitted.set(1), own.resubmit());
    own.forEachPort(port -> {
      String from = admitted.is(0) + ",in_port=" + port.number() + ",";
      String tag = Vlans.set(port.untagged());
      own.add(200, from + Vlans.UNTAGGED, "push_vlan:0x8100", tag, admit);
      own.add(200, from + Vlans.PRIORITY_TAGGED, tag, admit);
      Vlans.matches(port.tagged()).forEach(vlans -> own.add(200, from + vlans, admit));
    });
    // A trunk that strips the outer tag would deliver the frame into the VLAN of the inner one.
    for (String tagType : List.of("0x8100", "0x88a8")) {
      own.add(210, Table.join(admitted.is(0), Vlans.PRIORITY_TAGGED, "dl_type=" + tagType), "drop");
    }
    own.add(100, admitted.is(0), "drop");
  }

  private static void requireFirst(FabricView now) {
    for (App app : Gotos.after(now, 0)) {
      boolean serves =
          app.isCalled("ARP")
              || ((app.isCalled("DHCP") || app.isCalled("L3"))
                  && !app.settings().table("settings").isEmpty());
      if (Vlans.bypasses(now, app.table())
          && (app.isCalled("L2") || (serves && hasAddressForUntaggedPort(now)))) {
        throw new IllegalArgumentException(
            "%s gets frames before VLAN has tagged them; let the gotos lead from VLAN to it"
                .formatted(Entry.quoted(app.name())));
      }
    }
  }

  private static boolean hasAddressForUntaggedPort(FabricView now) {
    List<Integer> untagged = now.allPorts().stream().map(Port::untagged).distinct().toList();
    return now.facts(LocalAddress.class).stream()
        .flatMapToInt(local -> local.vlan().stream())
        .anyMatch(untagged::contains);
  }

  /** Hosts may have the same address only in different VLANs. */
  private static Config checked(FabricView now, Config config) {
    Map<Ip, List<String>> holders = new LinkedHashMap<>();
    for (StaticHost host : StaticHost.all(now)) {
      List<String> others = holders.computeIfAbsent(host.ip(), _ -> new ArrayList<>());
      for (String other : others) {
        int vlan = now.port(host.name()).untagged();
        if (now.port(other).untagged() == vlan) {
          throw new IllegalArgumentException(
              "hosts %s and %s both have %s in VLAN %s; change an address or a VLAN"
                  .formatted(other, host.name(), host.ip(), vlan));
        }
      }
      others.add(host.name());
    }
    return config;
  }
}
