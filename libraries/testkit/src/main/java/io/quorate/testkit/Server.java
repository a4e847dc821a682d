package io.quorate.testkit;

import io.quorate.fabric.app.Dialect;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.script.RequestScript;
import io.quorate.hosts.process.ServerProgram;
import io.quorate.hosts.process.StartOptions;
import io.quorate.spi.ServiceModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A real server program for {@link Trial#server}, and how its clients talk to it. The server runs
 * in deterministic mode, which needs Linux on x86-64 and a C compiler, but no root.
 *
 * <p>The functions are called on several threads, so they must use no state.
 */
public final class Server {
  private static final Duration STEP_TIMEOUT_MIN = Duration.ofMillis(100);

  private final ServerProgram plain;
  private final boolean isTcp;
  private @Nullable Path files;
  private Duration stepTimeout = ServerProgram.STEP_TIMEOUT;
  private StartOptions start = StartOptions.DEFAULT;
  private Function<String, byte[]> encoder;
  private @Nullable Function<byte[], @Nullable String> decoder;

  private Server(String command, boolean isTcp) {
    if (command.isBlank()) {
      throw new IllegalArgumentException("the server's command is empty");
    }
    this.plain = new ServerProgram(command, null, stepTimeout);
    this.isTcp = isTcp;
    this.encoder = request -> (isTcp ? request + "\n" : request).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * A server whose clients use TCP. By default, each request and each answer is a line of UTF-8.
   *
   * @param command a shell command that runs the server in the foreground, on {@code $SERVICE_PORT}
   */
  public static Server tcp(String command) {
    return new Server(command, true);
  }

  /** As {@link #tcp}, but each request and each answer is a datagram. */
  public static Server udp(String command) {
    return new Server(command, false);
  }

  /** Sets the folder that is copied to each copy's {@code $SERVER_DIR}; the default is none. */
  public Server files(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new IllegalArgumentException(folder + " is not a folder");
    }
    files = folder;
    return this;
  }

  /**
   * Sets the processor time for one request, after which the server counts as hung; the default is
   * 5 s.
   */
  public Server stepTimeout(Duration limit) {
    if (limit.compareTo(STEP_TIMEOUT_MIN) < 0) {
      throw new IllegalArgumentException("a step timeout is at least 100 ms, not " + limit);
    }
    stepTimeout = limit;
    return this;
  }

  /**
   * Sets how long the server may take until it listens, from 1 second to 12 hours; the default is 2
   * minutes.
   */
  public Server startTimeout(Duration limit) {
    start = start.withTimeout(limit);
    return this;
  }

  /**
   * Makes the server's call to install a seccomp filter report success without installing the
   * filter. By default that call fails.
   */
  public Server ignoreSeccomp() {
    start = start.ignoringSeccomp();
    return this;
  }

  /**
   * Lets the server see what it saw in an earlier release, as {@code --revision} does: 2 for 0.6,
   * and 3 for 0.7. The default is the newest revision.
   */
  public Server revision(int number) {
    start = start.withRevision(number);
    return this;
  }

  /** Sets the bytes that a client sends for a request. */
  public Server encodeRequest(Function<String, byte[]> bytes) {
    encoder = bytes;
    return this;
  }

  /**
   * Sets how a client reads an answer.
   *
   * @param answer gets all bytes since the request or, for UDP, each datagram. It returns the
   *     answer for the model, or null if more must come
   */
  public Server decodeAnswer(Function<byte[], @Nullable String> answer) {
    decoder = answer;
    return this;
  }

  RealServer sending(Path file) {
    return new RealServer(program(), isTcp, null, RequestScript.read(file, isTcp), null);
  }

  /** Without a model or a decoder, clients assume nothing about the answers. */
  RealServer asking(
      Function<? super RandomGenerator, String> requests, @Nullable ServiceModel<?> model) {
    Function<byte[], @Nullable String> answers = decoder;
    if (answers == null && model != null) {
      answers = this::text;
    }
    return new RealServer(
        program(), isTcp, null, null, new Dialect(requests, encoder, answers, model));
  }

  private @Nullable String text(byte[] received) {
    String text = new String(received, StandardCharsets.UTF_8);
    if (!isTcp) {
      return text;
    }
    return text.endsWith("\n")
        ? text.substring(0, text.length() - (text.endsWith("\r\n") ? 2 : 1))
        : null;
  }

  private ServerProgram program() {
    return plain.with(files, stepTimeout).with(start);
  }
}
