package io.quorate.fabric.client;

import io.quorate.fabric.time.Agenda;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sends each request once, over one long-lived TCP connection. If that breaks, a request that was
 * written is lost, and the next one waits for a new connection. An answer that fits no request
 * breaks the connection too, since no later one could be trusted.
 */
final class StreamChannel implements RequestChannel, ClientStream.Handler {
  private static final long BACKOFF_NS_MIN = 5_000_000;
  private static final long BACKOFF_NS_MAX = 160_000_000;

  /** The kernel would go on trying for minutes, at ever longer intervals. */
  private static final long CONNECT_NS = 2_000_000_000;

  private static final int EXCERPT_CHARS = 80;

  private final Agenda agenda;
  private final ClientHost host;
  private final String process;
  private final ClientProcesses.ServiceAddress service;
  private final StreamCodec codec;
  private final List<BrokenConnection> breaks = new ArrayList<>();
  private final StringBuilder received = new StringBuilder();

  private @Nullable Receiver receiver;
  private @Nullable ClientStream stream;
  private boolean isConnected;
  private long openedNs;

  /** The request without an answer. It has been written if there is a connection. */
  private @Nullable String pending;

  private int requestId;

  /** Grows with each attempt to connect, and with its end, so that older timers do nothing. */
  private long attempt;

  private long backoffNs;

  StreamChannel(
      Agenda agenda,
      ClientHost host,
      String process,
      ClientProcesses.ServiceAddress service,
      StreamCodec codec) {
    this.agenda = agenda;
    this.host = host;
    this.process = process;
    this.service = service;
    this.codec = codec;
  }

  @Override
  public void open(Receiver newReceiver) {
    receiver = newReceiver;
  }

  @Override
  public boolean isReliable() {
    return true;
  }

  @Override
  public void send(int id, String command) {
    requestId = id;
    pending = command;
    if (isConnected) {
      write(command);
    } else {
      later(backoffNs, this::connect);
    }
  }

  private void later(long delayNs, Runnable action) {
    agenda.after(
        delayNs,
        (code, _) -> {
          if (code == attempt) {
            action.run();
          }
        },
        ++attempt,
        null);
  }

  private void connect() {
    stream = host.connect(service.ipv4(), service.port(), this);
    later(CONNECT_NS, () -> drop("no connection"));
  }

  private void write(String command) {
    Objects.requireNonNull(stream)
        .write(codec.encode(command).getBytes(StandardCharsets.ISO_8859_1));
  }

  @Override
  public String requestName() {
    return pending == null ? "" : process + " " + requestId;
  }

  @Override
  public void connected() {
    attempt++;
    isConnected = true;
    openedNs = agenda.nowNs();
    write(Objects.requireNonNull(pending));
  }

  @Override
  public void received(byte[] bytes) {
    received.append(new String(bytes, StandardCharsets.ISO_8859_1));
    int length = pending == null ? -1 : codec.answerLength(received);
    if (length == 0) {
      return;
    }
    String answer =
        pending != null && length == received.length()
            ? codec.decode(pending, received.toString())
            : null;
    if (answer == null) {
      Objects.requireNonNull(receiver).unmatched();
      String excerpt = received.substring(0, Math.min(EXCERPT_CHARS, received.length()));
      String cut = received.length() > EXCERPT_CHARS ? "..." : "";
      drop(BrokenConnection.UNEXPECTED + excerpt.replaceAll("[^ -~]+", " ").strip() + cut);
      return;
    }
    received.setLength(0);
    pending = null;
    backoffNs = 0;
    Objects.requireNonNull(receiver).answered(requestId, answer);
  }

  private void drop(String reason) {
    Objects.requireNonNull(stream).close();
    ended(reason);
  }

  @Override
  public void ended(String reason) {
    boolean wasConnected = isConnected;
    forget();
    backoffNs = Math.clamp(2 * backoffNs, BACKOFF_NS_MIN, BACKOFF_NS_MAX);
    if (!wasConnected) {
      later(backoffNs, this::connect);
      return;
    }
    breaks.add(new BrokenConnection(host.name(), process, openedNs, agenda.nowNs(), reason));
    if (pending != null) {
      pending = null;
      Objects.requireNonNull(receiver).lost(requestId, reason);
    }
  }

  @Override
  public void close() {
    if (stream != null) {
      stream.close();
    }
    forget();
  }

  private void forget() {
    attempt++;
    stream = null;
    isConnected = false;
    received.setLength(0);
  }

  @Override
  public List<BrokenConnection> breaks() {
    return breaks;
  }
}
