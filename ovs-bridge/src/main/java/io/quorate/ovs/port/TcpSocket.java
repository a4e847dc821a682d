package io.quorate.ovs.port;

import static io.quorate.ovs.port.Native.INT;
import static io.quorate.ovs.port.Native.LONG;
import static io.quorate.ovs.port.PacketSocket.SOL_SOCKET;
import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/**
 * A TCP socket that never blocks, sends at once and probes a silent peer. Unless it was closed in
 * order, its peer gets a reset when the process ends. Java's channels cannot promise that from the
 * handshake on, nor tell that a half-closed connection has failed.
 *
 * <p>A listener shares its memory with its connections, so one thread at a time may use them.
 *
 * <p>Internal: may change in any version.
 */
public final class TcpSocket {

  /** What {@link #read} returns after the peer's last byte. */
  public static final int END = -1;

  /** What {@link #read} and {@link #write} return after a reset or a time-out. */
  public static final int BROKEN = -2;

  /** The most that one call reads or writes. */
  public static final int CALL_BYTES_MAX = 1 << 16;

  private static final MethodHandle LISTEN = Native.function("listen", INT, INT, INT);
  private static final MethodHandle ACCEPT =
      Native.function("accept4", INT, INT, ADDRESS, ADDRESS, INT);
  private static final MethodHandle RECV = Native.function("recv", LONG, INT, ADDRESS, LONG, INT);
  private static final MethodHandle SEND = Native.function("send", LONG, INT, ADDRESS, LONG, INT);
  private static final MethodHandle SHUTDOWN = Native.function("shutdown", INT, INT, INT);
  private static final MethodHandle DESCRIPTORS_MAX = Native.function("getdtablesize", INT);

  private static final int STREAM = 1;
  private static final int NONBLOCK_CLOSE_ON_EXEC = 0x800 | 0x80000;
  private static final int SO_ERROR = 4;
  private static final int SO_KEEPALIVE = 9;
  private static final int SO_LINGER = 13;
  private static final int SOL_TCP = 6;
  private static final int TCP_NODELAY = 1;
  private static final int SHUT_WR = 1;
  private static final int MSG_NOSIGNAL = 0x4000;

  private static final int SHUT_RD = 0;
  private static final int SO_REUSEADDR = 2;
  private static final int SO_SNDBUF = 7;
  private static final int SO_RCVBUF = 8;
  private static final int TCP_KEEPIDLE = 4;
  private static final int TCP_KEEPINTVL = 5;
  private static final int TCP_KEEPCNT = 6;
  private static final int TCP_NOTSENT_LOWAT = 25;

  /** The requested size of a socket's buffers. Linux doubles this size. */
  private static final int BUFFER_BYTES = 1 << 17;

  /**
   * The most unsent bytes that a client's socket may queue. Without a limit, the server would fill
   * a whole send buffer for a client that never reads, and that traffic would lengthen the log.
   */
  private static final int UNSENT_BYTES_MAX = 1 << 14;

  /** Memory for errno, for a call's bytes, and for their length. */
  private record Memory(MemorySegment state, MemorySegment bytes, MemorySegment length) {
    Memory(Arena arena) {
      this(Native.newState(arena), arena.allocate(CALL_BYTES_MAX, 8), arena.allocate(INT));
    }
  }

  private final Memory memory;
  private final MemorySegment state;
  private final int address;
  private final int port;

  /** -1 once it is closed. */
  private int descriptor;

  /** The kernel reports an error only once, and then an ordinary end. */
  private boolean isBroken;

  private TcpSocket(Memory memory, int descriptor, int address, int port) {
    this.memory = memory;
    this.state = memory.state();
    this.descriptor = descriptor;
    this.address = address;
    this.port = port;
  }

  /** How many descriptors this process may have. */
  public static int descriptorsMax() {
    MemorySegment state = Native.newState(Arena.ofAuto());
    return Native.call(() -> (int) DESCRIPTORS_MAX.invokeExact(state));
  }

  /** Listens in the calling thread's network namespace. Connections inherit the options. */
  public static TcpSocket listen(int address, int port, int backlog) {
    Memory memory = new Memory(Arena.ofAuto());
    MemorySegment state = memory.state();
    int descriptor = Libc.socket(state, SocketName.AF_INET, STREAM | NONBLOCK_CLOSE_ON_EXEC, 0);
    TcpSocket socket = new TcpSocket(memory, descriptor, address, port);
    boolean listens =
        descriptor >= 0
            && socket.set(SOL_SOCKET, SO_LINGER, 1, 0)
            && socket.probeSilentPeer()
            && socket.set(SOL_SOCKET, SO_REUSEADDR, 1)
            && socket.set(SOL_TCP, TCP_NOTSENT_LOWAT, UNSENT_BYTES_MAX)
            && socket.set(SOL_TCP, TCP_NODELAY, 1)
            && Libc.bind(state, descriptor, SocketName.of(address, port)) == 0
            && socket.resume(backlog);
    if (!listens) {
      String why = Native.describe(Native.errno(state));
      socket.reset();
      throw new PortException("cannot listen on TCP port " + port + ": " + why);
    }
    return socket;
  }

  /**
   * Turns on TCP keepalive, so that the kernel closes the connection to a vanished peer after 30
   * idle seconds and six unanswered probes, five seconds apart.
   */
  private boolean probeSilentPeer() {
    return set(SOL_SOCKET, SO_KEEPALIVE, 1)
        && set(SOL_TCP, TCP_KEEPIDLE, 30)
        && set(SOL_TCP, TCP_KEEPINTVL, 5)
        && set(SOL_TCP, TCP_KEEPCNT, 6);
  }

  /** Keeps the buffers of a listener's connections small, whatever the machine's settings are. */
  public void limitBuffers() {
    if (!set(SOL_SOCKET, SO_RCVBUF, BUFFER_BYTES) || !set(SOL_SOCKET, SO_SNDBUF, BUFFER_BYTES)) {
      throw new PortException(
          "cannot size a socket's buffers: " + Native.describe(Native.errno(state)));
    }
  }

  /**
   * Refuses new connections until {@link #resume}, but keeps the port bound. Call only while the
   * socket listens; otherwise later connections would begin with their input shut down.
   */
  public void pause() {
    var _ = set(SOL_SOCKET, SO_REUSEADDR, 0);
    var _ = Native.call(() -> (int) SHUTDOWN.invokeExact(state, descriptor, SHUT_RD));
  }

  /** Starts or resumes listening for connections; false if listen(2) fails. */
  public boolean resume(int backlog) {
    return set(SOL_SOCKET, SO_REUSEADDR, 1)
        && Native.call(() -> (int) LISTEN.invokeExact(state, descriptor, backlog)) == 0;
  }

  public int descriptor() {
    return descriptor;
  }

  private boolean set(int level, int option, int... values) {
    MemorySegment value = memory.bytes().asSlice(0, (long) values.length * Integer.BYTES);
    value.copyFrom(MemorySegment.ofArray(values));
    return Libc.setsockopt(state, descriptor, level, option, value) == 0;
  }

  /** The next connection of a listener; null if none waits. */
  public @Nullable TcpSocket accept() {
    MemorySegment peer = memory.bytes();
    MemorySegment length = memory.length();
    length.set(INT, 0, SocketName.BYTES);
    int accepted =
        Native.call(() ->
            (int) ACCEPT.invokeExact(state, descriptor, peer, length, NONBLOCK_CLOSE_ON_EXEC));
    return accepted < 0
        ? null
        : new TcpSocket(memory, accepted, SocketName.address(peer), SocketName.port(peer));
  }

  /** The peer's address, or a listener's own. */
  public int address() {
    return address;
  }

  public int port() {
    return port;
  }

  /** Returns the number of bytes, 0 if there are none now, {@link #END} or {@link #BROKEN}. */
  public int read(byte[] to) {
    long room = Math.min(to.length, CALL_BYTES_MAX);
    int count;
    try {
      count = (int) (long) RECV.invokeExact(state, descriptor, memory.bytes(), room, 0);
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
    if (count > 0) {
      MemorySegment.copy(memory.bytes(), JAVA_BYTE, 0, to, 0, count);
      return count;
    }
    return count < 0 ? afterFailure() : hasFailed() ? BROKEN : END;
  }

  /** Returns how many bytes the kernel has taken, or {@link #BROKEN}. */
  public int write(byte[] bytes, int from, int length) {
    MemorySegment.copy(bytes, from, memory.bytes(), JAVA_BYTE, 0, length);
    try {
      long count =
          (long) SEND.invokeExact(state, descriptor, memory.bytes(), (long) length, MSG_NOSIGNAL);
      return count < 0 ? afterFailure() : (int) count;
    } catch (Throwable e) {
      throw Native.unexpected(e);
    }
  }

  private int afterFailure() {
    isBroken |= Native.errno(state) != Native.EAGAIN;
    return isBroken ? BROKEN : 0;
  }

  /** After the peer's last byte, a read no longer reports errors. */
  public boolean hasFailed() {
    memory.length().set(INT, 0, Integer.BYTES);
    Libc.getsockopt(state, descriptor, SOL_SOCKET, SO_ERROR, memory.bytes(), memory.length());
    isBroken |= memory.bytes().get(INT, 0) != 0;
    return isBroken;
  }

  public void shutdownOutput() {
    isBroken |= Native.call(() -> (int) SHUTDOWN.invokeExact(state, descriptor, SHUT_WR)) < 0;
  }

  /** The kernel goes on to send what was written, and then the end. */
  public void close() {
    var _ = set(SOL_SOCKET, SO_LINGER, 0, 0);
    reset();
  }

  public void reset() {
    if (descriptor >= 0) {
      Libc.close(state, descriptor);
      descriptor = -1;
      isBroken = true;
    }
  }
}
