package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static io.quorate.ovs.port.Native.SHORT;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteOrder;
import java.util.OptionalInt;

/**
 * Asks the kernel which socket would get a datagram for one address and port, by sock_diag(7). That
 * is one lookup in a hash table, whereas a read of /proc/net/udp walks the whole table. It needs no
 * privileges, and stays in the network namespace in which it was opened. Not thread-safe.
 */
public final class UdpLookup implements AutoCloseable {

  private static final MethodHandle WRITE = Native.function("write", LONG, INT, ADDRESS, LONG);
  private static final MethodHandle READ = Native.function("read", LONG, INT, ADDRESS, LONG);

  private static final int AF_NETLINK = 16;
  private static final int DATAGRAM_NONBLOCK_CLOSE_ON_EXEC = 2 | 0x800 | 0x80000;
  private static final int NETLINK_SOCK_DIAG = 4;
  private static final short SOCK_DIAG_BY_FAMILY = 20;
  private static final short NLM_F_REQUEST = 1;
  private static final byte AF_INET = 2;
  private static final byte IPPROTO_UDP = 17;
  private static final long ANY_COOKIE = -1;

  // An nlmsghdr, followed by an inet_diag_req_v2 or an inet_diag_msg of linux/inet_diag.h.
  private static final int TYPE_AT = 4;
  private static final int FLAGS_AT = 6;
  private static final int FAMILY_AT = 16;
  private static final int PROTOCOL_AT = 17;
  private static final int EXTENSIONS_AT = 18;
  private static final int DESTINATION_PORT_AT = 26;
  private static final int DESTINATION_AT = 44;
  private static final int COOKIE_AT = 64;
  private static final int REQUEST_BYTES = 72;
  private static final int INODE_AT = 84;
  private static final int ATTRIBUTES_AT = 88;
  private static final int ANSWER_BYTES_MAX = 256;

  /** The attribute with the socket's memory. Its second number is the receive buffer's size. */
  private static final int INET_DIAG_SKMEMINFO = 7;

  private final Arena arena = Arena.ofAuto();
  private final MemorySegment state = Native.newState(arena);
  private final MemorySegment request = arena.allocate(REQUEST_BYTES, Long.BYTES);
  private final MemorySegment answer = arena.allocate(ANSWER_BYTES_MAX, Long.BYTES);
  private int descriptor;

  /** Opens the lookup in the calling thread's namespace. */
  public UdpLookup(int ipv4, int port) {
    descriptor = Libc.socket(state, AF_NETLINK, DATAGRAM_NONBLOCK_CLOSE_ON_EXEC, NETLINK_SOCK_DIAG);
    request.set(INT, 0, REQUEST_BYTES);
    request.set(SHORT, TYPE_AT, SOCK_DIAG_BY_FAMILY);
    request.set(SHORT, FLAGS_AT, NLM_F_REQUEST);
    request.set(JAVA_BYTE, FAMILY_AT, AF_INET);
    request.set(JAVA_BYTE, PROTOCOL_AT, IPPROTO_UDP);
    request.set(SHORT.withOrder(ByteOrder.BIG_ENDIAN), DESTINATION_PORT_AT, (short) port);
    request.set(INT.withOrder(ByteOrder.BIG_ENDIAN), DESTINATION_AT, ipv4);
    request.set(JAVA_BYTE, EXTENSIONS_AT, (byte) (1 << (INET_DIAG_SKMEMINFO - 1)));
    request.set(LONG, COOKIE_AT, ANY_COOKIE);
    var _ = inode(); // The first call links the functions, and may load the kernel's module.
  }

  /**
   * The socket's inode. It is 0 if there is no socket, if the socket is connected or bound to a
   * device, or if the kernel lacks {@code udp_diag}.
   */
  public long inode() {
    return ask() == 0 ? 0 : Integer.toUnsignedLong(answer.get(INT, INODE_AT));
  }

  /** The size of the socket's receive buffer; empty where {@link #inode} is 0. */
  public OptionalInt bufferBytes() {
    long end = ask();
    for (long at = ATTRIBUTES_AT; at + 12 <= end; at += (answer.get(SHORT, at) + 3) & ~3) {
      if (answer.get(SHORT, at + 2) == INET_DIAG_SKMEMINFO) {
        return OptionalInt.of(answer.get(INT, at + 8));
      }
    }
    return OptionalInt.empty();
  }

  /** The length of the answer; 0 if it describes no socket. */
  private long ask() {
    long bytes =
        descriptor >= 0 && transfer(WRITE, request) == REQUEST_BYTES ? transfer(READ, answer) : 0;
    return bytes >= ATTRIBUTES_AT && answer.get(SHORT, TYPE_AT) == SOCK_DIAG_BY_FAMILY ? bytes : 0;
  }

  /** The kernel answers within the write, and cuts a longer answer off. */
  private long transfer(MethodHandle call, MemorySegment bytes) {
    try {
      return (long) call.invokeExact(state, descriptor, bytes, bytes.byteSize());
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  @Override
  public void close() {
    if (descriptor >= 0) {
      Libc.close(state, descriptor);
      descriptor = -1;
    }
  }
}
