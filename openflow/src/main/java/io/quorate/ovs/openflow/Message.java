package io.quorate.ovs.openflow;

import java.util.List;

/** The OpenFlow messages that a controller sends or receives. */
sealed interface Message {

  /** Bit n of the bitmap is set if version n is spoken; −1 if no bitmap is sent. */
  record Hello(int bitmap) implements Message {}

  /** OFPT_ERROR; {@code data} is at least the start of the rejected message. */
  record ErrorReply(int type, int code, Bytes data) implements Message {}

  record EchoRequest(Bytes data) implements Message {}

  record EchoReply(Bytes data) implements Message {}

  // ---------------------------------------------------------------- of the controller

  record FeaturesRequest() implements Message {}

  record SetConfig(int flags, int missSendLength) implements Message {}

  record PacketOut(int inPort, List<SwitchAction> actions, Bytes frame) implements Message {}

  record FlowMod(FlowCommand command, SwitchFlow flow) implements Message {}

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

  record GroupMod(EntryCommand command, SwitchGroup group) implements Message {}

  record MeterMod(EntryCommand command, SwitchMeter meter) implements Message {}

  enum EntryCommand {
    ADD(0),
    MODIFY(1),
    DELETE(2);

    final int wire;

    EntryCommand(int wire) {
      this.wire = wire;
    }
  }

  record BarrierRequest() implements Message {}

  record StatisticsRequest(Statistics of) implements Message {}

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
  record BundleControl(int bundle, int type, int flags) implements Message {}

  /** A message put into a bundle; it has the same transaction id as what it is carried in. */
  record BundleAdd(int bundle, int flags, Message message) implements Message {}

  /** Nicira: flow changes name their table. */
  record FlowModTableId() implements Message {}

  /** Nicira: NXT_SET_CONTROLLER_ID. */
  record ControllerId(int id) implements Message {}

  /** Nicira: selects the flow format of asynchronous messages. */
  record FlowFormat(int format) implements Message {}

  // ---------------------------------------------------------------- of the switch

  /** Ports come in 1.0 only. */
  record FeaturesReply(SwitchFeatures features, List<SwitchPort> ports) implements Message {}

  record PacketIn(SwitchListener.PacketIn packet) implements Message {}

  record PortStatus(SwitchListener.PortChange change, SwitchPort port) implements Message {}

  record FlowRemovedEvent(SwitchListener.FlowRemoved removed) implements Message {}

  record BarrierReply() implements Message {}

  /** One part of a multipart reply, with flow statistics, groups, meters or ports. */
  record StatisticsReply(boolean more, List<?> entries) implements Message {}

  /** An unsupported message type. */
  record Unknown(int type) implements Message {}
}
