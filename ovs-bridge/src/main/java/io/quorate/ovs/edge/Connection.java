package io.quorate.ovs.edge;

import io.quorate.fabric.packet.Tcp;
import io.quorate.hosts.stream.ClientSocket;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.ovs.port.TcpSocket;
import java.util.function.Consumer;

/**
 * A client's TCP connection to a switch. The connection learns from the client's packets, or from
 * epoll, whether data is waiting, and so avoids reads that would return nothing.
 */
final class Connection implements ClientSocket {

  private static final int URGENT = 0x20;

  private final TcpSocket socket;
  private final int address;
  private final int port;
  private final Consumer<Connection> ended;
  private Runnable wake = () -> {};
  private boolean mayHaveBytes = true;
  private boolean isFull;

  /**
   * True once a packet had one of the rarer flags. A short read may then stop at an end or at
   * urgent data, and a packet that only fills a gap may bring the end.
   */
  private boolean mayBeOver;

  /**
   * Wraps a client's TCP socket. The replicated server will see {@code address} and {@code port} as
   * the client's address and port.
   */
  Connection(TcpSocket socket, int address, int port, Consumer<Connection> ended) {
    this.address = address;
    this.port = port;
    this.socket = socket;
    this.ended = ended;
  }

  void lendTo(StreamEdge streams) {
    wake = streams.accept(this);
  }

  /** The kernel has handled a packet of this connection. */
  void arrived(int flags, boolean hasBytes) {
    changed(hasBytes, (flags & (Tcp.FIN | Tcp.RST | Tcp.SYN | URGENT)) != 0);
  }

  void changed(boolean hasBytes, boolean isUnusual) {
    mayBeOver |= isUnusual;
    mayHaveBytes |= hasBytes;
    if (hasBytes || isFull || mayBeOver) {
      wake.run();
    }
  }

  /** If true, the client's next packet may belong to a new connection from the same port. */
  boolean mayBeOver() {
    return mayBeOver;
  }

  /** Has the kernel asked again, whose timers may have ended the connection. */
  void recheck() {
    mayHaveBytes = true;
    wake.run();
  }

  @Override
  public int address() {
    return address;
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public int read(byte[] to) {
    if (!mayHaveBytes && !mayBeOver) {
      return 0;
    }
    int count = socket.read(to);
    mayHaveBytes = count < 0 || count == Math.min(to.length, TcpSocket.CALL_BYTES_MAX);
    return count == TcpSocket.END ? END : count == TcpSocket.BROKEN ? BROKEN : count;
  }

  @Override
  public int write(byte[] bytes, int from) {
    int at = from;
    isFull = false;
    while (at < bytes.length && !isFull) {
      int length = Math.min(bytes.length - at, TcpSocket.CALL_BYTES_MAX);
      int count = socket.write(bytes, at, length);
      if (count == TcpSocket.BROKEN) {
        return BROKEN;
      }
      at += count;
      isFull = count < length;
    }
    return at - from;
  }

  @Override
  public boolean isBroken() {
    return socket.hasFailed();
  }

  @Override
  public void shutdownOutput() {
    socket.shutdownOutput();
  }

  @Override
  public void close() {
    socket.close();
    end();
  }

  @Override
  public void reset() {
    socket.reset();
    end();
  }

  /**
   * Resets the client's connection at once. The switch's next use of the socket finds it broken.
   */
  void abort() {
    recheck();
    reset();
  }

  private void end() {
    wake = () -> {};
    ended.accept(this);
  }
}
