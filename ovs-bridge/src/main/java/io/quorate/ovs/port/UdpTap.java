package io.quorate.ovs.port;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies the datagrams of one UDP port from several interfaces of a network namespace. All pass
 * through one socket, so a datagram comes before any that it caused, without comparing clocks. The
 * tap outlasts links that go down. One thread receives, and one may call {@link #state}.
 */
public final class UdpTap implements AutoCloseable {
  private static final int BUFFER_BYTES = 64 << 20;
  private static final int FRAME_BYTES_MAX = 65_550;
  private static final int FRAGMENT_AT = 20;
  private static final int FRAGMENT_OFFSET = 0x1fff;
  private static final int PROTOCOL_AT = 23;
  private static final int DESTINATION_AT = 30;

  // linux/filter.h and linux/if_packet.h
  private static final int PACKET_TYPE_AT = -0x1000 + 4;
  private static final int INTERFACE_AT = -0x1000 + 8;
  private static final int OUTGOING = 4;
  private static final int LOAD_HEADER_LENGTH = 0xb1;
  private static final int LOAD_SHORT_BEHIND_HEADER = 0x48;

  /** Selects the datagrams for one IPv4 address that enter, or leave by, one interface. */
  public record Rule(int interfaceIndex, boolean outgoing, int destination) {}

  private final PacketSocket socket = new PacketSocket();
  private final PollSet waits = new PollSet();
  private final RawPortCounters counters = new RawPortCounters();
  private final MessageReceiver receiver;

  /** Opens the tap in the calling thread's namespace; throws {@link PortException} if it cannot. */
  public UdpTap(int udpPort, List<Rule> rules) {
    try {
      filter(udpPort, rules).attach(socket, "attaching the packet filter", "; use fewer hosts");
      receiver =
          new MessageReceiver(
              socket,
              PortOptions.defaults()
                  .withBufferBytes(BUFFER_BYTES)
                  .withFrameBytesMax(FRAME_BYTES_MAX),
              counters);
      waits.watch(socket.descriptor());
      socket.bindBothWays(false);
    } catch (PortException e) {
      waits.close();
      socket.close();
      throw e;
    }
  }

  private static SocketFilter filter(int udpPort, List<Rule> rules) {
    SocketFilter filter = new SocketFilter();
    filter
        .load(SocketFilter.LOAD_SHORT, EtherTypeFilter.TYPE_AT)
        .compare(Ethernet.TYPE_IPV4, 1, 0)
        .reject();
    filter.load(SocketFilter.LOAD_BYTE, PROTOCOL_AT).compare(Ipv4.PROTOCOL_UDP, 1, 0).reject();
    // Later fragments have no ports, and skip their check.
    filter.load(SocketFilter.LOAD_SHORT, FRAGMENT_AT).testBits(FRAGMENT_OFFSET, 6, 0);
    filter.load(LOAD_HEADER_LENGTH, Ethernet.HEADER_BYTES);
    filter.load(LOAD_SHORT_BEHIND_HEADER, Ethernet.HEADER_BYTES).compare(udpPort, 3, 0);
    filter
        .load(LOAD_SHORT_BEHIND_HEADER, Ethernet.HEADER_BYTES + 2)
        .compare(udpPort, 1, 0)
        .reject();
    for (Rule rule : rules) {
      filter.load(SocketFilter.LOAD_WORD, INTERFACE_AT).compare(rule.interfaceIndex, 0, 5);
      filter.load(SocketFilter.LOAD_WORD, DESTINATION_AT).compare(rule.destination, 0, 3);
      filter
          .load(SocketFilter.LOAD_WORD, PACKET_TYPE_AT)
          .compare(OUTGOING, rule.outgoing ? 0 : 1, rule.outgoing ? 1 : 0);
      filter.accept();
    }
    return filter.reject();
  }

  /** Returns a bounded batch of frames; none if the time is over. */
  public List<byte[]> receive(long timeoutNs) {
    if (!receiver.ready()) {
      waits.await(timeoutNs);
    }
    List<byte[]> frames = new ArrayList<>();
    if (receiver.take(
            (memory, offset, length, _) -> frames.add(FrameHandler.copy(memory, offset, length)))
        < 0) {
      socket.takeError();
    }
    return frames;
  }

  /** True if a frame was lost. While it is false, the frames received so far have no gap. */
  public boolean hasLost() {
    PortStatistics counted = counters.with(socket.drops());
    return counted.kernelDrops() + counted.truncated() > 0;
  }

  /** The state of any interface in the tap's namespace. */
  public PortState state(int interfaceIndex) {
    return socket.state(interfaceIndex);
  }

  @Override
  public void close() {
    waits.close();
    receiver.close();
    socket.close();
  }
}
