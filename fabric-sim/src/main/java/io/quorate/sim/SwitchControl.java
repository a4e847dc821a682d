package io.quorate.sim;

import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.PacketIn;

/** What a simulated switch reports to the control plane that fills its tables. */
interface SwitchControl {

  /** Adds a switch, before {@link #installAll}. */
  void manage(SwitchNode node);

  /** Fills every table for the first time. */
  void installAll();

  void portChanged(SwitchNode node, int port, boolean up);

  /** The switch lost all its entries. */
  void wiped(SwitchNode node);

  void restarted(SwitchNode node);

  void resumed(SwitchNode node);

  /** Cuts or restores the channel. Cuts are counted: the channel works when all have ended. */
  void cut(SwitchNode node, boolean on);

  /** Adds to the channel's latency; a negative value undoes that. */
  void delay(SwitchNode node, long changeNs);

  default void crashed(SwitchNode node) {}

  default void packetIn(SwitchNode node, byte[] frame, PacketIn about) {}

  /** An entry timed out. */
  default void flowRemoved(SwitchNode node, Flow flow) {}
}
