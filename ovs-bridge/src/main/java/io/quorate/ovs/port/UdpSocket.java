package io.quorate.ovs.port;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;

/**
 * A UDP socket that never blocks, and that answers from the address to which a client has sent.
 * Java's channels cannot do that on a machine with several addresses. For one thread at a time.
 *
 * <p>Internal: may change in any version.
 */
public final class UdpSocket implements AutoCloseable {
  private static final int DATAGRAM_NONBLOCK_CLOSE_ON_EXEC = 2 | 0x800 | 0x80000;
  private static final int SOL_IP = 0;
  private static final int IP_PKTINFO = 8;
  private static final int SOL_SOCKET = 1;
  private static final int SO_RCVBUFFORCE = 33;
  private static final int SO_MEMINFO = 55;
  private static final int MEMINFO_DROPS_AT = 32;
  private static final int QUEUE_BYTES = 4 << 20;
  private static final int PAYLOAD_BYTES_MAX = 1 << 16;

  // Byte offsets of the fields in Linux's struct mmsghdr, which describes a datagram to the kernel.
  private static final int NAME_LENGTH_AT = 8;
  private static final int VECTOR_AT = 16;
  private static final int VECTOR_LENGTH_AT = 24;
  private static final int CONTROL_AT = 32;
  private static final int CONTROL_LENGTH_AT = 40;
  private static final int RECEIVED_AT = 56;
  private static final int MESSAGE_BYTES = 64;

  // Byte offsets in the socket control message (struct in_pktinfo) that holds a datagram's local IP
  // address.
  private static final int TYPE_AT = 12;
  private static final int LOCAL_ADDRESS_AT = 20;
  private static final int CONTROL_BYTES = 28;

  /** A client's address and port, and the address of this machine to which the client sends. */
  public record Peer(int address, int port, int localAddress) {}

  /** A callback for each received datagram. */
  public interface Receiver {
    void received(Peer from, byte[] payload);
  }

  private final Arena arena = Arena.ofAuto();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment message = arena.allocate(MESSAGE_BYTES, Long.BYTES);
  private final MemorySegment vector = arena.allocate(Native.LONG, 2);
  private final MemorySegment control = arena.allocate(CONTROL_BYTES, Long.BYTES);
  private final MemorySegment bytes = arena.allocate(PAYLOAD_BYTES_MAX, Long.BYTES);
  private final MemorySegment optionLength = arena.allocate(Native.INT);
  private final MemorySegment name;
  private final int descriptor;

  /**
   * Opens a UDP socket on the given address and port, in the calling thread's network namespace.
   */
  public UdpSocket(int address, int port) {
    name = SocketName.of(address, port);
    descriptor = Libc.socket(state, SocketName.AF_INET, DATAGRAM_NONBLOCK_CLOSE_ON_EXEC, 0);
    if (descriptor < 0 || !set(SOL_IP, IP_PKTINFO, 1) || Libc.bind(state, descriptor, name) < 0) {
      String why = Native.describe(Native.errno(state));
      close();
      throw new PortException("cannot listen on UDP port " + port + ": " + why);
    }
    var _ =
        set(
            SOL_SOCKET,
            SO_RCVBUFFORCE,
            QUEUE_BYTES); // Without CAP_NET_ADMIN, the receive buffer keeps its default size.
    vector.set(ValueLayout.ADDRESS, 0, bytes);
    message.set(ValueLayout.ADDRESS, 0, name);
    message.set(Native.INT, NAME_LENGTH_AT, SocketName.BYTES);
    message.set(ValueLayout.ADDRESS, VECTOR_AT, vector);
    message.set(Native.LONG, VECTOR_LENGTH_AT, 1);
    message.set(ValueLayout.ADDRESS, CONTROL_AT, control);
    message.set(Native.LONG, CONTROL_LENGTH_AT, CONTROL_BYTES);
  }

  private boolean set(int level, int option, int value) {
    return Libc.setsockopt(state, descriptor, level, option, arena.allocateFrom(Native.INT, value))
        == 0;
  }

  public int descriptor() {
    return descriptor;
  }

  /**
   * Reads one datagram from the socket and gives it to {@code receiver}. Returns false, without
   * blocking, if no datagram is waiting.
   */
  public boolean receive(Receiver receiver) {
    vector.setAtIndex(Native.LONG, 1, PAYLOAD_BYTES_MAX);
    if (Libc.recvmmsg(state, descriptor, message, 1, 0) != 1) {
      return false;
    }
    int local = control.get(SocketName.NETWORK_INT, LOCAL_ADDRESS_AT);
    receiver.received(
        new Peer(SocketName.address(name), SocketName.port(name), local),
        bytes.asSlice(0, message.get(Native.INT, RECEIVED_AT)).toArray(ValueLayout.JAVA_BYTE));
    return true;
  }

  /** Sends a datagram to a client without blocking; false if the send fails. */
  public boolean send(Peer to, byte[] payload) {
    SocketName.set(name, to.address(), to.port());
    bytes.copyFrom(MemorySegment.ofArray(payload));
    vector.setAtIndex(Native.LONG, 1, payload.length);
    control.fill((byte) 0);
    control.set(Native.LONG, 0, CONTROL_BYTES);
    control.set(Native.INT, TYPE_AT, IP_PKTINFO);
    control.set(SocketName.NETWORK_INT, LOCAL_ADDRESS_AT, to.localAddress());
    return Libc.sendmmsg(state, descriptor, message, 1, 0) == 1;
  }

  /** How many datagrams the kernel has dropped for this socket. The count wraps around. */
  public int drops() {
    optionLength.set(Native.INT, 0, MEMINFO_DROPS_AT + Integer.BYTES);
    int result = Libc.getsockopt(state, descriptor, SOL_SOCKET, SO_MEMINFO, bytes, optionLength);
    return result == 0 ? bytes.get(Native.INT, MEMINFO_DROPS_AT) : 0;
  }

  @Override
  public void close() {
    Libc.close(state, descriptor);
  }
}
