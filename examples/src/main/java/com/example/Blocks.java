package com.example;

import io.quorate.control.ControlModule;
import io.quorate.control.Stage;
import io.quorate.control.apps.LogicalPipeline;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import io.quorate.fabric.switchapp.SwitchApp;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.List;

/** A module of the controller: {@code /v2.0/blocks} keeps a port from sending to a prefix. */
public final class Blocks implements ControlModule {

  private static final ResourceType BLOCK =
      ResourceType.of(
          "block",
          Attribute.belongsTo("port", NeutronModule.PORTS),
          Attribute.required("prefix", ValueType.CIDR, "Where the port may not send.").editable());

  /** What the app reads of a stored block. */
  private record Block(String port, String prefix) {}

  @Override
  public List<ResourceType> resources() {
    return List.of(BLOCK);
  }

  @Override
  public List<Stage> stages() {
    return List.of(Stage.of("Blocks", new BlockApp()).before(LogicalPipeline.ARP));
  }

  /** Runs again for one block when that changes, or when its port moves. */
  private static final class BlockApp implements SwitchApp<SwitchApp.NoConfig> {
    @Override
    public void entries(Table own, SwitchView now, NoConfig config) {
      own.forEachStored(
          BLOCK.key(""),
          (_, json) -> {
            Block block = RecordSet.parse(Block.class, json);
            LogicalPipeline.matchPort(now, block.port())
                .ifPresent(from -> own.add(100, from + ",ip,nw_dst=" + block.prefix(), "drop"));
          });
    }
  }
}
