package io.quorate.fabric.flow;

import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Output frames, held until the input frame has been processed: if processing exceeds a limit, none
 * of them leaves.
 */
final class Outbox {
  static final int OUTPUTS_MAX = 8192;
  private static final byte[] NOTHING = new byte[0];

  private final Datapath datapath;
  private final ArrayDeque<PacketIn> packetIns = new ArrayDeque<>();
  private final ArrayDeque<byte[]> told = new ArrayDeque<>();
  private int[] ports = new int[16];
  private byte[][] frames = new byte[16][];
  private TunnelKey[] tunnels = new TunnelKey[16];
  private int outputs;

  Outbox(Datapath datapath) {
    this.datapath = datapath;
  }

  /** Queues a frame; false if the queue is full. */
  boolean add(int port, byte[] frame, TunnelKey tunnel) {
    if (outputs == OUTPUTS_MAX) {
      return false;
    }
    if (outputs == ports.length) {
      ports = Arrays.copyOf(ports, outputs * 2);
      frames = Arrays.copyOf(frames, outputs * 2);
      tunnels = Arrays.copyOf(tunnels, outputs * 2);
    }
    ports[outputs] = port;
    tunnels[outputs] = tunnel;
    frames[outputs++] = frame;
    return true;
  }

  /** Queues a packet-in; false if the queue is full. */
  boolean add(byte[] frame, PacketIn about) {
    return packetIns.size() < OUTPUTS_MAX && packetIns.add(about) && told.add(frame);
  }

  /** Sends all, in their order; how many frames left by a port. */
  int send() {
    for (int i = 0; i < outputs; i++) {
      byte[] out = frames[i];
      frames[i] = NOTHING;
      datapath.output(ports[i], out, tunnels[i]);
    }
    while (!packetIns.isEmpty()) {
      datapath.toController(told.remove(), packetIns.remove());
    }
    int sent = outputs;
    outputs = 0;
    return sent;
  }

  int size() {
    return outputs;
  }

  int firstPort() {
    return outputs == 0 ? Ports.NONE : ports[0];
  }

  boolean hasPacketIns() {
    return !packetIns.isEmpty();
  }

  /** Throws all away. */
  void clear() {
    Arrays.fill(frames, 0, outputs, NOTHING);
    outputs = 0;
    packetIns.clear();
    told.clear();
  }
}
