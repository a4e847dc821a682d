package io.quorate.ovs.process;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A Unix socket for requests from the process's owner, one JSON object per line each way. An answer
 * has {@code "ok": true}, or {@code "ok": false} and an {@code "error"}.
 */
public final class ControlSocket implements AutoCloseable {

  private static final int LINE_CHARS_MAX = 1 << 16;

  private final Path path;
  private final ServerSocketChannel server;
  private final Function<JsonObject, Map<String, Object>> handler;

  private ControlSocket(
      Path path, ServerSocketChannel server, Function<JsonObject, Map<String, Object>> handler) {
    this.path = path;
    this.server = server;
    this.handler = handler;
  }

  /** Listens, replacing a stale socket file. */
  public static ControlSocket listen(Path path, Function<JsonObject, Map<String, Object>> handler)
      throws IOException {
    Files.createDirectories(path.getParent());
    // Bound under another name: nobody finds the socket before it is guarded and listening.
    Path next = path.resolveSibling(path.getFileName() + ".next");
    Files.deleteIfExists(next);
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      server.bind(UnixDomainSocketAddress.of(next));
    } catch (IOException e) {
      server.close();
      throw new IOException("cannot listen on " + path + ": " + e.getMessage(), e);
    }
    Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-------"));
    Files.deleteIfExists(path);
    Files.move(next, path);
    ControlSocket socket = new ControlSocket(path, server, handler);
    Thread.ofPlatform().daemon().name("control").start(socket::accept);
    return socket;
  }

  private void accept() {
    while (server.isOpen()) {
      try {
        SocketChannel caller = server.accept();
        Thread.ofPlatform().daemon().name("control").start(() -> serve(caller));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(SocketChannel caller) {
    try (Client lines = new Client(caller)) {
      for (String line = lines.read(); line != null; line = lines.read()) {
        lines.write(answer(line));
      }
    } catch (IOException gone) {
      // Nobody waits for the answer.
    }
  }

  private Map<String, Object> answer(String line) {
    Map<String, Object> answer = new LinkedHashMap<>();
    try {
      answer.put("ok", true);
      answer.putAll(handler.apply(JsonText.object(line)));
      return answer;
    } catch (RuntimeException e) {
      return Map.of("ok", false, "error", String.valueOf(e.getMessage()));
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      Files.deleteIfExists(path);
    } catch (IOException e) {
      // The process ends; its successor replaces the file.
    }
  }

  /** A connection to such a socket. May be used by any threads, one after the other. */
  public static final class Client implements AutoCloseable {

    private final SocketChannel channel;
    private final BufferedReader in;
    private final Writer out;

    private Client(SocketChannel channel) {
      this.channel = channel;
      this.in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
      this.out = Channels.newWriter(channel, StandardCharsets.UTF_8);
    }

    public static Client connect(Path path) throws IOException {
      return new Client(SocketChannel.open(UnixDomainSocketAddress.of(path)));
    }

    /** Returns the answer, which may be an error. The time-out covers a stopped process. */
    public synchronized JsonObject ask(Map<String, Object> request, Duration timeout)
        throws IOException {
      Thread watchdog = Thread.ofPlatform().daemon().start(() -> closeAfter(timeout));
      try {
        write(request);
        String line = read();
        if (line == null) {
          throw new IOException("it gave no answer");
        }
        return JsonText.object(line);
      } finally {
        watchdog.interrupt();
      }
    }

    private void closeAfter(Duration timeout) {
      try {
        Thread.sleep(timeout);
        channel.close();
      } catch (InterruptedException answered) {
        Thread.currentThread().interrupt();
      } catch (IOException e) {
        // Then it is closed.
      }
    }

    /** A line of bounded length; null at the end, and for one that is longer. */
    private @Nullable String read() throws IOException {
      StringBuilder line = new StringBuilder();
      for (int c = in.read(); c != '\n'; c = in.read()) {
        if (c < 0 || line.length() == LINE_CHARS_MAX) {
          return null;
        }
        line.append((char) c);
      }
      return line.toString();
    }

    private void write(Map<String, Object> document) throws IOException {
      out.write(JsonText.write(document) + "\n");
      out.flush();
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
