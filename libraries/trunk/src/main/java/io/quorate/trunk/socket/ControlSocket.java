package io.quorate.trunk.socket;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.net.StandardProtocolFamily;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Unix socket for requests from the process's owner, one JSON object per line each way. Requests
 * and answers are records, and this class alone encodes them. The key {@code "do"} names the
 * request's type: {@code HandOver("S2")} is {@code {"do": "hand-over", "to": "S2"}}. An answer has
 * {@code "ok": true} and the record's fields, or {@code "ok": false} and an {@code "error"}.
 */
public final class ControlSocket implements AutoCloseable {

  /** The answer to a request that returns nothing. */
  public record Done() {}

  private record Failure(String error) {}

  /** The process answered with an error, which is the message. */
  public static final class Refusal extends IOException {
    private static final long serialVersionUID = 1;

    private Refusal(String error) {
      super(error);
    }
  }

  private static final int LINE_CHARS_MAX = 1 << 16;

  private final SocketFile file;
  private final ServerSocketChannel server;
  private final Function<JsonObject, Record> handler;

  private ControlSocket(
      SocketFile file, ServerSocketChannel server, Function<JsonObject, Record> handler) {
    this.file = file;
    this.server = server;
    this.handler = handler;
  }

  /**
   * Listens, replacing a stale socket file.
   *
   * @param requests a sealed interface, with a record for each request
   * @param handler returns the answer; the message of its exception is sent as the error
   */
  public static <R> ControlSocket listen(Path path, Class<R> requests, Function<R, Record> handler)
      throws IOException {
    Files.createDirectories(path.getParent());
    SocketFile file = new SocketFile(path);
    ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      file.bind(server);
    } catch (IOException e) {
      server.close();
      throw new IOException("cannot listen on " + path + ": " + e.getMessage(), e);
    }
    ControlSocket socket =
        new ControlSocket(file, server, fields -> handler.apply(decode(requests, fields)));
    Thread.ofPlatform().daemon().name("control").start(socket::accept);
    return socket;
  }

  /** A request as it is sent, for a caller that carries it by other means. */
  public static String text(Object request) {
    return encode("do", name(request.getClass()), (Record) request);
  }

  /** Reads such a text; throws IllegalArgumentException unless it is one of these requests. */
  public static <R> R request(Class<R> requests, String text) {
    return decode(requests, JsonText.object(text));
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Stream.of(type.getPermittedSubclasses()).flatMap(ControlSocket::records)
        : Stream.of(type);
  }

  private static <R> R decode(Class<R> requests, JsonObject fields) {
    String name = fields.text("do");
    for (Class<?> type : records(requests).toList()) {
      if (name(type).equals(name)) {
        Record request = JsonRecords.of(type.asSubclass(Record.class), fields);
        for (String key : JsonRecords.fields(request).keySet()) {
          if (!fields.has(key)) {
            throw new IllegalArgumentException("\"" + key + "\" is missing");
          }
        }
        return requests.cast(request);
      }
    }
    throw new IllegalArgumentException("unknown command \"" + name + "\"");
  }

  private static String name(Class<?> request) {
    return request.getSimpleName().replaceAll("\\B(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  private static String encode(String firstKey, Object firstValue, Record rest) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put(firstKey, firstValue);
    fields.putAll(JsonRecords.fields(rest));
    return JsonText.write(fields);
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

  private String answer(String line) {
    try {
      return encode("ok", true, handler.apply(JsonText.object(line)));
    } catch (RuntimeException e) {
      return encode("ok", false, new Failure(String.valueOf(e.getMessage())));
    }
  }

  @Override
  public void close() {
    try {
      server.close();
      file.unbind();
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
      SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
      try {
        new SocketFile(path).connect(channel);
      } catch (IOException e) {
        channel.close();
        throw e;
      }
      return new Client(channel);
    }

    /**
     * Sends a request and waits for its answer. The time-out covers a stopped process.
     *
     * @param request one of the records that the socket listens for
     * @throws Refusal if the answer is an error
     */
    public synchronized <A extends Record> A send(
        Object request, Class<A> answerType, Duration timeout) throws IOException {
      Thread watchdog = Thread.ofPlatform().daemon().start(() -> closeAfter(timeout));
      try {
        write(text(request));
        String line = read();
        if (line == null) {
          throw new IOException("it did not answer");
        }
        JsonObject answer = JsonText.object(line);
        if (!answer.flag("ok")) {
          throw new Refusal(JsonRecords.of(Failure.class, answer).error());
        }
        return JsonRecords.of(answerType, answer);
      } catch (IllegalArgumentException e) {
        throw new IOException("its answer is malformed: " + e.getMessage(), e);
      } catch (AsynchronousCloseException e) {
        throw new IOException("it did not answer within " + timeout.toMillis() + " ms", e);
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

    private void write(String line) throws IOException {
      out.write(line + "\n");
      out.flush();
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
