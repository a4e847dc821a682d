package io.quorate.spi;

import java.util.List;

/**
 * A protocol that orders client requests across members, in place of Paxos. Each member gets a new
 * instance whenever it starts. The instance is called from one thread and acts only through its
 * {@link ProtocolNode}; it must not use its own clock, threads or random numbers.
 */
public interface OrderingProtocol extends Traceable {

  /**
   * Called when the member starts or restarts.
   *
   * @param node the member's environment, valid until the member stops
   * @param saved the records that survive on the member's disk, in the order saved. Some or all are
   *     missing if the disk was lost or replaced
   */
  void start(ProtocolNode node, List<byte[]> saved);

  /**
   * Called when a frame arrives. Frames may be lost, duplicated, delayed or reordered.
   *
   * @param from the sender's id, from 1, or {@link ProtocolNode#CLIENT} for a client request, which
   *     must be passed unchanged to {@link ProtocolNode#decided}
   */
  void receive(int from, byte[] frame);

  @Override
  default String describe(byte[] frame) {
    return frame.length + " bytes";
  }

  /** Called on each tick of the group's clock, typically every millisecond. */
  default void tick() {}
}
