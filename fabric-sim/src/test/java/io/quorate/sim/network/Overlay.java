package io.quorate.sim.network;

import io.quorate.fabric.switchapp.Port;
import io.quorate.fabric.switchapp.Register;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Gives each tenant's hosts a network of their own, by VNI. Switches without a tunnel pass all on.
 */
public final class Overlay implements SwitchApp<Overlay.Config> {
  public record Config(Map<Integer, List<String>> tenants) {}

  @Override
  public void entries(Table own, SwitchView now, Config config) {
    for (Port vx : tunnels(now, now.name())) {
      Register known = own.register("known");
      own.add(100, "", "drop");
      own.add(200, known.is(0) + ",in_port=" + vx.number(), known.set(1), own.resubmit());
      config.tenants().forEach((vni, hosts) -> tenant(own, now, vx, vni, hosts));
    }
  }

  private static void tenant(Table own, SwitchView now, Port vx, int vni, List<String> hosts) {
    Register known = own.register("known");
    String inTenant = known.is(1) + ",tun_id=" + vni;
    Set<String> everyone = new LinkedHashSet<>();
    for (String host : hosts) {
      Port port = now.port(host);
      String output = "output:" + port.number();
      if (port.switchName().equals(now.name())) {
        String from = known.is(0) + ",in_port=" + port.number();
        own.add(200, from, "set_tunnel:" + vni, known.set(1), own.resubmit());
      } else {
        String ip = now.tunnel(tunnels(now, port.switchName()).getFirst()).orElseThrow().ip();
        output = "set_field:" + ip + "->tun_dst,output:" + vx.number();
      }
      own.add(300, inTenant + ",dl_dst=" + host, output);
      everyone.add(output);
    }
    own.add(200, inTenant, String.join(",", everyone));
  }

  private static List<Port> tunnels(SwitchView now, String switchName) {
    return now.allPorts().stream()
        .filter(port -> port.switchName().equals(switchName) && now.tunnel(port).isPresent())
        .toList();
  }
}
