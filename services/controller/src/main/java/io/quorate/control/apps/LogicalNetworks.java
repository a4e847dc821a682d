package io.quorate.control.apps;

import io.quorate.control.ControlModule;
import io.quorate.control.Stage;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The module that turns networks, ports, routers and security groups into flows. */
public final class LogicalNetworks implements ControlModule {

  @Override
  public List<Index> indexes() {
    return Stored.INDEXES;
  }

  @Override
  public List<Stage> stages() {
    return List.of(
        Stage.of(LogicalPipeline.INGRESS, new IngressStage()),
        Stage.of(LogicalPipeline.PORT_SECURITY, new PortSecurityStage()),
        Stage.of(LogicalPipeline.DHCP, new DhcpStage()),
        Stage.of(LogicalPipeline.EGRESS_FIREWALL, new FirewallStage(false)),
        Stage.of(LogicalPipeline.ARP, new ArpStage()),
        Stage.of(LogicalPipeline.SWITCHING, new SwitchingStage()),
        Stage.of(LogicalPipeline.ROUTER_INPUT, new RouterInputStage())
            .lookingUp(LogicalPipeline.SWITCHING),
        Stage.of(LogicalPipeline.ROUTING, new RoutingStage()),
        Stage.of(LogicalPipeline.SOURCE_NAT, new SourceNatStage()),
        Stage.of(LogicalPipeline.NEXT_HOP, new NextHopStage()).lookingUp(LogicalPipeline.SWITCHING),
        Stage.of(LogicalPipeline.SLOW_PATH, new SlowPathStage())
            .lookingUp(LogicalPipeline.SWITCHING),
        Stage.of(LogicalPipeline.UPLINK, new UplinkStage()),
        Stage.of(LogicalPipeline.INGRESS_FIREWALL, new FirewallStage(true)),
        Stage.of(LogicalPipeline.OUTPUT, new OutputStage()),
        Stage.of(LogicalPipeline.NEIGHBOURS, new NeighbourStage()),
        Stage.of(LogicalPipeline.SECURITY_GROUPS, new SecurityGroupStage()));
  }

  @Override
  public void follow(String key, @Nullable String before, Edit edit) {
    GatewayChoice.follow(key, before, edit);
  }
}
