package io.quorate.fabric.server;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.stream.ServerConnection;
import io.quorate.hosts.stream.ServerStreams;
import io.quorate.spi.StreamService;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Gives a {@link StreamService} the log's connections. */
final class StreamProgram implements ServerStreams.Program {

  /** Equal for the same connection, and hashed alike on all hosts. */
  private record Offered(ServerConnection of) implements ResettableConnection {
    @Override
    public InetSocketAddress client() {
      return new InetSocketAddress(
          Inet4Address.ofLiteral(Ipv4Address.format(of.address())), of.port());
    }

    @Override
    public void send(byte[] bytes) {
      of.send(bytes);
    }

    @Override
    public long unsentBytes() {
      return of.unsentBytes();
    }

    @Override
    public void pause(boolean on) {
      of.pause(on);
    }

    @Override
    public void shutdownOutput() {
      of.shutdownOutput();
    }

    @Override
    public void close() {
      of.close();
    }

    @Override
    public void reset() {
      of.reset();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Offered offered && of.token() == offered.of.token();
    }

    @Override
    public int hashCode() {
      return Long.hashCode(of.token());
    }

    @Override
    public String toString() {
      return "connection " + of.token();
    }
  }

  private final StreamService service;
  private final BiConsumer<String, Runnable> calls;
  private final Map<Long, Offered> open = new TreeMap<>();

  /** {@code calls} runs the method with the given name, so that the service's context works. */
  StreamProgram(StreamService service, BiConsumer<String, Runnable> calls) {
    this.service = service;
    this.calls = calls;
  }

  private Offered offered(ServerConnection connection) {
    return open.computeIfAbsent(connection.token(), _ -> new Offered(connection));
  }

  @Override
  public boolean opened(ServerConnection connection) {
    calls.accept("opened()", () -> service.opened(offered(connection)));
    return true;
  }

  @Override
  public void received(ServerConnection from, byte[] bytes) {
    calls.accept("received()", () -> service.received(offered(from), bytes));
  }

  @Override
  public void ended(ServerConnection from) {
    calls.accept("ended()", () -> service.ended(offered(from)));
  }

  @Override
  public void closed(ServerConnection connection) {
    calls.accept("closed()", () -> service.closed(offered(connection)));
    open.remove(connection.token());
  }
}
