package io.quorate.fabric.controller;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Packet;
import java.util.List;

/** What a switch must do after the updates of an event; see {@link Controller#enableCommands}. */
public sealed interface Command {

  String switchName();

  /** Process a frame from this table on, as if it had arrived on this port. */
  @SuppressWarnings("ArrayRecordComponent")
  record Resubmit(String switchName, int inPort, TunnelKey tunnel, int table, byte[] frame)
      implements Command {

    /** For a packet that an app hands back to its table. */
    public static Resubmit of(Packet packet, int table) {
      byte[] frame =
          packet.vlan() == 0
              ? packet.frame()
              : Ethernet.pushTag(packet.frame(), Ethernet.TYPE_VLAN, packet.vlan());
      return new Resubmit(
          packet.port().switchName(), packet.port().number(), packet.tunnel(), table, frame);
    }

    /** For a packet-out of OpenFlow 1.3, which has no tunnel fields, so that these set them. */
    public List<Action> actions() {
      Action resubmit = new Action.Resubmit(Ports.IN_PORT, table);
      return tunnel.equals(TunnelKey.NONE)
          ? List.of(resubmit)
          : List.of(
              set(Field.TUN_ID, tunnel.id()),
              set(Field.TUN_SRC, tunnel.source()),
              set(Field.TUN_DST, tunnel.destination()),
              resubmit);
    }

    private static Action set(Field field, long value) {
      return new Action.SetField(field, value & field.ones(), field.ones());
    }
  }

  /** Remove the tracked connections of a conntrack zone. */
  record FlushZone(String switchName, int zone) implements Command {}
}
