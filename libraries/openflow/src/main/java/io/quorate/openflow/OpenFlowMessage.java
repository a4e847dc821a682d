package io.quorate.openflow;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The OpenFlow messages that a controller sends or receives. */
sealed interface OpenFlowMessage {

  /** Bit n of the bitmap is set if version n is spoken; −1 if no bitmap is sent. */
  record Hello(int bitmap) implements OpenFlowMessage {}

  /** OFPT_ERROR; {@code data} is at least the start of the rejected message. */
  record ErrorReply(int type, int code, Bytes data) implements OpenFlowMessage {}

  record EchoRequest(Bytes data) implements OpenFlowMessage {}

  record EchoReply(Bytes data) implements OpenFlowMessage {}

  // ---------------------------------------------------------------- of the controller

  record FeaturesRequest() implements OpenFlowMessage {}

  record SetConfig(int flags, int missSendLength) implements OpenFlowMessage {}

  record PacketOut(int inPort, List<SwitchAction> actions, Bytes frame)
      implements OpenFlowMessage {}

  record FlowMod(FlowCommand command, SwitchFlow flow) implements OpenFlowMessage {}

  enum FlowCommand {
    ADD(0),
    MODIFY_STRICT(2),
    /** All flows with the given cookie, in OpenFlow 1.3. */
    DELETE(3),
    DELETE_STRICT(4);

    final int wire;

    FlowCommand(int wire) {
      this.wire = wire;
    }
  }

  record GroupMod(EntryCommand command, SwitchGroup group) implements OpenFlowMessage {}

  record MeterMod(EntryCommand command, SwitchMeter meter) implements OpenFlowMessage {}

  enum EntryCommand {
    ADD(0),
    MODIFY(1),
    DELETE(2);

    final int wire;

    EntryCommand(int wire) {
      this.wire = wire;
    }
  }

  /** Without a role it changes nothing, and only asks for the reply. */
  record RoleRequest(@Nullable ControllerRole role, long generation) implements OpenFlowMessage {}

  record BarrierRequest() implements OpenFlowMessage {}

  record StatisticsRequest(Statistics of) implements OpenFlowMessage {}

  /** Multipart types, numbered as in OpenFlow 1.3. */
  enum Statistics {
    FLOWS(1),
    GROUPS(7),
    METERS(10),
    PORTS(13);

    final int wire;

    Statistics(int wire) {
      this.wire = wire;
    }
  }

  /** Opening, committing … of a bundle (ONF extension 230). */
  record BundleControl(int bundle, int type, int flags) implements OpenFlowMessage {}

  /** A message put into a bundle; it has the same transaction id as what it is carried in. */
  record BundleAdd(int bundle, int flags, OpenFlowMessage message) implements OpenFlowMessage {}

  /** Nicira: flow changes name their table. */
  record FlowModTableId() implements OpenFlowMessage {}

  /** Nicira: NXT_SET_CONTROLLER_ID. */
  record ControllerId(int id) implements OpenFlowMessage {}

  /** Nicira: NXT_CT_FLUSH_ZONE. */
  record FlushZone(int zone) implements OpenFlowMessage {}

  /** Nicira: selects the flow format of asynchronous messages. */
  record FlowFormat(int format) implements OpenFlowMessage {}

  // ---------------------------------------------------------------- of the switch

  /** Ports come in 1.0 only. */
  record FeaturesReply(SwitchFeatures features, List<SwitchPort> ports)
      implements OpenFlowMessage {}

  record PacketIn(SwitchListener.PacketIn packet) implements OpenFlowMessage {}

  record PortStatus(SwitchListener.PortChange change, SwitchPort port) implements OpenFlowMessage {}

  record FlowRemovedEvent(SwitchListener.FlowRemoved removed) implements OpenFlowMessage {}

  /** The generation is −1 while the switch has seen none. */
  record RoleReply(long generation) implements OpenFlowMessage {}

  record BarrierReply() implements OpenFlowMessage {}

  /** One part of a multipart reply, with flow statistics, groups, meters or ports. */
  record StatisticsReply(boolean more, List<?> entries) implements OpenFlowMessage {}

  /** An unsupported message type. */
  record Unknown(int type) implements OpenFlowMessage {}
}
