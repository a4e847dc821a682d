package io.quorate.sim.nodes;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;

/**
 * Forwards to each host along a shortest path. The paths are fixed, so a fault of a link affects
 * exactly the connections that cross it. ARP requests follow the same paths and are not flooded.
 */
final class ShortestPathApp implements SwitchApp<SwitchApp.NoConfig> {

  static final PipelineDesign PIPELINE =
      PipelineDesign.builder().app("ShortestPathApp", app -> app.table(0)).design();

  private static final int PRIORITY = 100;

  @Override
  public void entries(Table own, SwitchView now, NoConfig config) {
    Routes routes = new Routes(now.fabric(), _ -> true);
    for (Host host : now.fabric().hosts()) {
      List<Integer> ports =
          host.attachedTo().equals(now.name())
              ? List.of(now.port(host.name()).number())
              : routes.ports(now.name(), host.attachedTo());
      if (!ports.isEmpty()) {
        String output = "output:" + ports.getFirst();
        own.add(PRIORITY, "dl_dst=" + MacAddress.format(host.mac()), output);
        own.add(PRIORITY + 1, "arp,arp_tpa=" + host.ip(), output);
      }
    }
  }
}
