package io.quorate.openflow;

import io.netty.buffer.ByteBuf;
import java.util.List;

/** Converts entries to the form in which a switch reports them, so that they can be compared. */
record NormalForm(OpenFlowVersion version) {

  SwitchTables of(SwitchTables tables) {
    return new SwitchTables(
        tables.groups().stream().map(this::of).toList(),
        tables.meters(),
        tables.flows().stream().map(this::of).toList());
  }

  SwitchFlow of(SwitchFlow flow) {
    FlowCodec codec = new FlowCodec(version);
    ByteBuf out = ByteBufs.buffer();
    codec.write(out, new FlowStatistics(flow, 0, 0, 0, FlowCodec.flags(flow)));
    return codec.readStatistics(out).getFirst().flow();
  }

  private SwitchGroup of(SwitchGroup group) {
    if (version == OpenFlowVersion.V10) {
      throw new InexpressibleException(
          "OpenFlow 1.0 has no groups; use OpenFlow 1.3 for group " + group.id());
    }
    ByteBuf out = ByteBufs.buffer();
    GroupCodec.writeBuckets(out, group.buckets());
    List<SwitchGroup.Bucket> buckets = GroupCodec.readBuckets(out);
    return new SwitchGroup(group.id(), group.type(), buckets);
  }
}
