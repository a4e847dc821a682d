package io.quorate.openflow;

import io.quorate.fabric.flow.TunnelKey;
import java.util.List;

/** Receives a switch's events in order on a dedicated thread. It may block and call the switch. */
public interface SwitchListener {

  enum PortChange {
    ADDED,
    DELETED,
    MODIFIED
  }

  /**
   * A frame that a switch sent to its controller.
   *
   * @param inPort by which it came in
   * @param reason as the specification numbers them: 0 no flow, 1 an action …
   * @param table of the flow
   * @param cookie of the flow; 0 in 1.0
   * @param frame from the Ethernet destination on; perhaps its beginning only
   * @param tunnel its tunnel fields; none in 1.0
   */
  record PacketIn(int inPort, int reason, int table, long cookie, Bytes frame, TunnelKey tunnel) {
    /** A packet-in without tunnel fields. */
    public PacketIn(int inPort, int reason, int table, long cookie, Bytes frame) {
      this(inPort, reason, table, cookie, frame, TunnelKey.NONE);
    }
  }

  /**
   * A flow that was removed.
   *
   * @param flow without its actions
   * @param reason 0 idle, 1 hard time-out, 2 deleted, 3 its group was deleted
   * @param packets frames it was executed for
   * @param bytes of those
   */
  record FlowRemoved(SwitchFlow flow, int reason, long packets, long bytes) {}

  /** Connected, for the first time or again. */
  default void connected(SwitchFeatures features) {}

  /** The connection was lost; reconnection has begun. */
  default void disconnected(String reason) {}

  /** After a reconnection, the missing entries have been restored. */
  default void resynchronised(List<Change> changes) {}

  /** After a reconnection, the missing entries could not be restored. */
  default void notResynchronised(OpenFlowException reason) {}

  default void portChanged(PortChange change, SwitchPort port) {}

  default void packetIn(PacketIn packet) {}

  default void flowRemoved(FlowRemoved removed) {}
}
