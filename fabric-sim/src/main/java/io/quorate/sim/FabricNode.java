package io.quorate.sim;

/** A switch or a host of the running fabric: something that frames reach by numbered ports. */
public interface FabricNode {

  String name();

  /**
   * A frame arrives.
   *
   * @param port where; a host has port 1 only
   * @param frame from the Ethernet destination on, without FCS; others may hold the same array, so
   *     it is read only: a node that rewrites a frame copies it first
   */
  void receive(int port, byte[] frame);

  /** The same for a frame in a kernel's buffer of this size, which another frame had before. */
  default void receive(int port, byte[] frame, int bufferBytes) {
    receive(port, frame);
  }

  /**
   * The port's link lost or regained its carrier.
   *
   * @param up true when frames can pass again
   */
  void carrierChanged(int port, boolean up);
}
