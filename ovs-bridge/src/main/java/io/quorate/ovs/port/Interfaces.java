package io.quorate.ovs.port;

/**
 * The interfaces of the network namespace in which this was created: their numbers, their MTUs, and
 * a socket that sends on any of them and receives nothing. One thread at a time may ask, and one
 * may send.
 */
public final class Interfaces implements AutoCloseable {

  private static final long SIOCGIFMTU = 0x8921;
  private static final long SIOCGIFINDEX = 0x8933;
  private static final int PACKET_QDISC_BYPASS = 20;
  private static final int FRAME_BYTES_MAX = 65_550;

  private final PacketSocket socket = new PacketSocket();
  private final SendBatch batch =
      new SendBatch(
          socket, PortOptions.defaults().withFrameBytesMax(FRAME_BYTES_MAX), new RawPortCounters());

  /**
   * From now on its frames skip queueing disciplines and captures, as those that XDP redirects do.
   */
  public void bypassQueues() {
    var _ = socket.set(PacketSocket.SOL_PACKET, PACKET_QDISC_BYPASS, 1);
  }

  /** The kernel's number of an interface; 0 if there is no such interface. */
  public int index(String name) {
    return socket.number(name, SIOCGIFINDEX);
  }

  /** 0 if there is no such interface. */
  public int mtuBytes(String name) {
    return socket.number(name, SIOCGIFMTU);
  }

  /**
   * Sends a frame, at the latest with the next {@link #flush}. As on a switch's port, it is lost if
   * the link is down or its queue is full.
   */
  public void send(int index, byte[] frame, int length) {
    batch.putFor(index, frame, length);
  }

  /** Returns how many frames could not be sent since the last call. */
  public int flush() {
    return batch.flush();
  }

  @Override
  public void close() {
    socket.close();
    batch.close();
  }
}
