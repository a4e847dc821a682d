package io.quorate.fabric.client;

import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.script.Mark;
import io.quorate.fabric.script.ScriptLine;
import io.quorate.fabric.time.Agenda;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Sends a user's requests over TCP, as their {@link Mark}s say.
 *
 * <p>Without a decoder, the client does not know where an answer ends. The simulator knows what the
 * server has sent, though. So a request is over when the server has taken it, and the client has
 * read all that the server has sent since.
 */
final class ScriptStreamChannel implements RequestChannel, ClientStream.Handler {
  /** A history keeps so much of an answer that no model checks. */
  static final int EXCERPT_BYTES = 120;

  /**
   * A request that awaits no answer takes this long, so that time passes without think times too.
   */
  static final long NOWAIT_NS = 250_000;

  static final String NOT_AWAITED = "no answer was awaited";

  private final Agenda agenda;
  private final ClientHost host;
  private final String process;
  private final ClientProcesses.ServiceAddress service;
  private final RealServer server;
  private final Workload workload;
  private final ByteArrayOutputStream received = new ByteArrayOutputStream();
  private @Nullable Receiver receiver;
  private @Nullable WatchedStream stream;
  private @Nullable ScriptLine pending;
  private int requestId;
  private boolean isWritten;

  ScriptStreamChannel(
      Agenda agenda,
      ClientHost host,
      String process,
      ClientProcesses.ServiceAddress service,
      RealServer server,
      Workload workload) {
    this.agenda = agenda;
    this.host = host;
    this.process = process;
    this.service = service;
    this.server = server;
    this.workload = workload;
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
  public boolean isPrompt() {
    return false;
  }

  @Override
  public String requestName() {
    return process + " " + requestId;
  }

  @Override
  public void send(int id, String command) {
    requestId = id;
    pending = ScriptLine.parse(command);
    isWritten = false;
    if (stream == null) {
      stream = (WatchedStream) host.connect(service.ipv4(), service.port(), this);
    } else {
      write(pending, stream);
    }
  }

  @Override
  public void connected() {
    write(Objects.requireNonNull(pending), Objects.requireNonNull(stream));
  }

  private void write(ScriptLine line, WatchedStream to) {
    byte[] bytes = server.bytes(line);
    Mark slow = line.mark(Mark.Kind.SLOW);
    Mark reset = line.mark(Mark.Kind.RESET);
    Mark split = line.mark(Mark.Kind.SPLIT);
    if (slow != null) {
      to.pause(true);
      agenda.after(slow.timeNs(), (_, _) -> to.pause(false), 0, null);
    }
    if (reset != null) {
      to.pause(true);
      to.write(Arrays.copyOf(bytes, Math.min(bytes.length, reset.bytes())));
      later(
          reset.timeNs(),
          () -> {
            to.abort(false);
            ended("reset by the client");
          });
    } else if (split != null && split.bytes() < bytes.length) {
      to.write(Arrays.copyOf(bytes, split.bytes()));
      later(
          split.timeNs(),
          () -> writeRest(line, to, Arrays.copyOfRange(bytes, split.bytes(), bytes.length)));
    } else {
      writeRest(line, to, bytes);
    }
  }

  private void writeRest(ScriptLine line, WatchedStream to, byte[] rest) {
    to.write(rest);
    isWritten = true;
    if (line.has(Mark.Kind.SHUTDOWN)) {
      to.shutdownOutput();
    }
    if (line.has(Mark.Kind.NOWAIT)) {
      later(NOWAIT_NS, () -> finish(null, NOT_AWAITED));
    } else if (server.decoder() == null) {
      // On a connection that stays, a late answer is read with the next one.
      awaitSilence(to, line.endsConnection() ? workload.timeoutMaxNs() : workload.timeoutNs());
    } else {
      later(0, this::takeAnswer);
    }
  }

  /** Ends a request that has no answer, or an endless one, some time after the server took it. */
  private void awaitSilence(WatchedStream on, long patienceNs) {
    boolean wasTaken = on.isInputTaken();
    later(
        wasTaken ? patienceNs : workload.timeoutNs(),
        () -> {
          if (wasTaken && (received.size() > 0 || on.isOutputRead())) {
            finish(answer(), "no answer");
          } else {
            awaitSilence(on, patienceNs);
          }
        });
  }

  /** Runs the action only if the present request is still pending then. */
  private void later(long delayNs, Runnable action) {
    agenda.after(
        delayNs,
        (id, _) -> {
          if (id == requestId && pending != null) {
            action.run();
          }
        },
        requestId,
        null);
  }

  @Override
  public void received(byte[] bytes) {
    received.writeBytes(bytes);
    takeAnswer();
  }

  private void takeAnswer() {
    WatchedStream from = Objects.requireNonNull(stream);
    boolean mayBeWhole = server.decoder() != null || (from.isInputTaken() && from.isOutputRead());
    String answer = mayBeWhole ? answer() : null;
    if (answer != null) {
      finish(answer, "");
    }
  }

  private @Nullable String answer() {
    if (pending == null || !isWritten || received.size() == 0) {
      return null;
    }
    Function<byte[], @Nullable String> decoder = server.decoder();
    return decoder == null
        ? ScriptLine.escaped(received.toByteArray(), EXCERPT_BYTES)
        : decoder.apply(received.toByteArray());
  }

  @Override
  public void ended(String reason) {
    stream = null;
    if (pending != null) {
      finish(answer(), reason);
    }
    received.reset();
  }

  /** Ends the pending request with its answer or, if that is null, for the reason. */
  private void finish(@Nullable String answer, String reason) {
    if (Objects.requireNonNull(pending).endsConnection()) {
      close();
    }
    pending = null;
    received.reset();
    if (answer == null) {
      Objects.requireNonNull(receiver).lost(requestId, reason);
    } else {
      Objects.requireNonNull(receiver).answered(requestId, answer);
    }
  }

  @Override
  public void close() {
    if (stream != null) {
      stream.close();
    }
    stream = null;
    pending = null;
  }
}
