package io.quorate.spi;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A service whose clients use TCP. All instances get the same connections, and the same bytes in
 * the same pieces. Its {@link ServiceContext} works within all methods that take a connection too.
 * It needs a fabric with service hosts, and turns on {@code --tcp} by itself.
 *
 * <p>The built-in clients keep one connection each, and send a request only when they have the
 * answer to the one before. Every byte that they get must belong to such an answer.
 */
public interface StreamService extends TimedService {

  /**
   * One client's connection. It is the same object in all calls, and may be used in any call of the
   * service. Once it is closed, by either side, its methods do nothing.
   */
  interface Connection {
    InetSocketAddress client();

    /** Never blocks: the bytes wait for as long as the client does not read. */
    void send(byte[] bytes);

    /** The bytes that wait because the client does not read. */
    long unsentBytes();

    /** While it is paused, the service gets none of its input. */
    void pause(boolean on);

    /** The client gets what was sent, and then the end. It may still send. */
    void shutdownOutput();

    /** The client gets what was sent, and then the end. Further input is discarded. */
    void close();
  }

  @Override
  default void start(ServiceContext context) {}

  /** A client has connected. */
  default void opened(Connection connection) {}

  /** The client's next bytes, which may begin and end anywhere in its requests. */
  void received(Connection from, byte[] bytes);

  /** The client has sent all that it will, and may still read. */
  default void ended(Connection from) {
    from.close();
  }

  /** The last call for each connection, whoever has closed or reset it. */
  default void closed(Connection connection) {}

  /** Answers a datagram to the same port. The built-in clients send none. */
  @Override
  default String answer(String request) {
    return "error use TCP";
  }

  /** For the clients: the bytes of a request; by default a line of UTF-8. It must use no state. */
  default byte[] encodeRequest(String request) {
    return (request + "\n").getBytes(StandardCharsets.UTF_8);
  }

  /**
   * For the clients: the answer in all that has come since the request, or null if more must come.
   * By default it ends with a newline, which is removed. It must use no state.
   */
  default @Nullable String decodeAnswer(byte[] received) {
    return received[received.length - 1] == '\n'
        ? new String(received, 0, received.length - 1, StandardCharsets.UTF_8)
        : null;
  }
}
