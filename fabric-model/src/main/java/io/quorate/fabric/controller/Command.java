package io.quorate.fabric.controller;

import io.quorate.fabric.flow.TunnelKey;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchapp.Packet;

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
  }

  /** Remove the tracked connections of a conntrack zone. */
  record FlushZone(String switchName, int zone) implements Command {}
}
