package io.quorate.fabric.server;

import io.quorate.fabric.app.UdpService;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.StreamService;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Serves a {@link RedisService} over TCP. */
public final class RedisServer implements StreamService {
  /** As Redis can, it drops a client that asks for so much more than it reads. */
  private static final long UNSENT_BYTES_MAX = 1 << 28;

  private final UdpService service;

  /** The beginning of each connection's next command. */
  private final Map<Connection, StringBuilder> inputs = new LinkedHashMap<>();

  public RedisServer() {
    this(new RedisService());
  }

  /** {@code service} answers every whole command. */
  public RedisServer(UdpService service) {
    this.service = service;
  }

  @Override
  public void start(ServiceContext context) {
    inputs.clear(); // A server that keeps its data across a restart still loses its connections.
  }

  @Override
  public void received(Connection from, byte[] bytes) {
    StringBuilder input = inputs.computeIfAbsent(from, _ -> new StringBuilder());
    input.append(new String(bytes, StandardCharsets.ISO_8859_1));
    for (int end = Resp.end(input); end != Resp.INCOMPLETE; end = Resp.end(input)) {
      String command = input.substring(0, Math.max(0, end));
      from.send(
          Objects.requireNonNull(service.answer(command.getBytes(StandardCharsets.ISO_8859_1))));
      if (end == Resp.MALFORMED || from.unsentBytes() > UNSENT_BYTES_MAX) {
        from.close();
        return;
      }
      input.delete(0, end);
    }
  }

  @Override
  public void closed(Connection connection) {
    inputs.remove(connection);
  }
}
