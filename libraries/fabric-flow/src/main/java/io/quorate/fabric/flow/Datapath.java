package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Frame;

/**
 * What a pipeline needs from the switch around it. All methods are called on the thread that calls
 * the pipeline; none may call back into the pipeline: a frame that a program emits on this switch's
 * own ports waits until {@link Pipeline#process} has returned.
 */
public interface Datapath {

  /**
   * One frame leaves by a port. Called after all of a frame's processing, in the order of its
   * output actions. A port that does not exist or is down loses the frame.
   *
   * @param port OpenFlow port number 0..0xfeff, or {@link Ports#LOCAL}
   * @param frame the receiver's to keep, but not to write: other ports may have been given the same
   *     array
   */
  void output(int port, byte[] frame);

  /** As {@link #output(int, byte[])}, with the frame's tunnel fields, for a tunnel port. */
  default void output(int port, byte[] frame, TunnelKey tunnel) {
    output(port, frame);
  }

  /**
   * A frame that a flow sends to the controllers. A switch without a controller drops it.
   *
   * @param frame as much of it as they get; not to be written
   */
  default void toController(byte[] frame, PacketIn about) {}

  /**
   * Runs a program on a frame; it may rewrite, replace, grow or shrink it. Registers and metadata
   * of the pipeline survive, the header fields are parsed again.
   *
   * @param program the N of {@code run_code:N}
   * @param inPort port by which the frame came into the switch
   */
  Verdict run(int program, Frame frame, int inPort);

  /** True if the port exists and has a carrier: what a group's {@code watch_port} tests. */
  boolean isLive(int port);

  /** The ports that FLOOD and ALL stand for, ascending; not to be changed by the caller. */
  int[] ports();
}
