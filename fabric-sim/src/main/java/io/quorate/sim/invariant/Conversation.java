package io.quorate.sim.invariant;

import io.quorate.fabric.Host;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.server.ResettableConnection;
import io.quorate.sim.SimulatedConnection;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Both ends of one client's connection. The server gets what the client has sent, and the client
 * what the server has, each once and in order, and then the end if the other has ended. If the
 * server resets the connection, the client gets a reset, and never a clean end in its place.
 *
 * <p>A step that drops connections may cross the opening of one. The server may then get that
 * again, but only one of these openings may carry bytes.
 */
public final class Conversation implements SimulatedConnection.Watcher {
  private static final int EXCERPT_CHARS = 40;

  private final RightStreams streams;
  private final Host client;
  private final int port;
  private final Supplier<String> request;
  private final long cutsBefore;
  private final List<Opening> openings = new ArrayList<>();

  /** What the client has sent, and the server has not got. */
  private final StringBuilder input = new StringBuilder();

  private boolean hasInputEnded;
  private @Nullable Opening reader;
  private long delivered;
  boolean mayBreak;

  /** The name of the request that the client has last written. */
  String latestRequest = "";

  /** True once a host has sent wrong bytes on it. */
  boolean hasStrayed;

  Conversation(RightStreams streams, Host client, int port, Supplier<String> request) {
    this.streams = streams;
    this.client = client;
    this.port = port;
    this.request = request;
    this.cutsBefore = streams.cuts();
  }

  /** Reports a violation. {@code what} goes on from the connection's name. */
  public void broken(Invariant invariant, String what) {
    streams.report.violation(invariant.broken(this + " " + what).aboutRequest(request.get()));
  }

  @Override
  public String toString() {
    return "the connection of " + client.name() + " from port " + port;
  }

  private static String text(byte[] bytes) {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  /** Removes the bytes from the beginning of what is due; false if that begins otherwise. */
  private static boolean takes(StringBuilder due, String bytes) {
    boolean isDue =
        due.length() >= bytes.length() && due.substring(0, bytes.length()).equals(bytes);
    due.delete(0, isDue ? bytes.length() : 0);
    return isDue;
  }

  private static String difference(CharSequence due, String got) {
    int same = 0;
    while (same < Math.min(due.length(), got.length()) && due.charAt(same) == got.charAt(same)) {
      same++;
    }
    int from = Math.max(0, same - EXCERPT_CHARS / 2);
    return excerpt(got, from) + " in place of " + excerpt(due, from);
  }

  private static String excerpt(CharSequence text, int from) {
    String part = text.subSequence(from, Math.min(text.length(), from + EXCERPT_CHARS)).toString();
    return part.isEmpty() ? "nothing" : "'" + part.replaceAll("[^ -~]", ".") + "'";
  }

  /** True if either end has all that the other has sent so far, or a stray host hides that. */
  public boolean isLevel() {
    return input.isEmpty()
        && openings.stream()
            .filter(Opening::isWritable)
            .anyMatch(each -> each.output.isEmpty() || !each.mayBeSource);
  }

  /**
   * True if the server has a connection that the fabric should have ended. One that was opened
   * across a cut and has no input may wait for its edge's silence.
   */
  boolean isLeftOver() {
    return openings.stream()
        .filter(each -> !each.isDropped && (each.equals(reader) || !mayOpenAgain()))
        .anyMatch(each -> each.isClosed || !(each.hasGotEnd || each.isPaused));
  }

  boolean mayBeOpen() {
    return openings.isEmpty() || !openings.getLast().isDropped;
  }

  /**
   * Faults may have kept the other hosts from outvoting one that has strayed or refused a write. An
   * edge resets a connection on which the hosts tie.
   */
  private boolean mayLackVotes() {
    return (hasStrayed || streams.hasRefused.getAsBoolean()) && streams.isDisturbed.getAsBoolean();
  }

  private boolean mayOpenAgain() {
    return mayBreak || streams.cuts() > cutsBefore;
  }

  // ---------------------------------------------------------------- at the client

  @Override
  public boolean isInputTaken() {
    return !openings.isEmpty() && (input.isEmpty() || openings.getLast().isPaused);
  }

  @Override
  public boolean isOutputWritten() {
    return openings.stream().allMatch(each -> each.output.isEmpty() || each.isDropped);
  }

  @Override
  public void clientWrote(byte[] bytes) {
    input.append(text(bytes));
    latestRequest = request.get();
  }

  @Override
  public void clientEnded() {
    hasInputEnded = true;
  }

  @Override
  public void edgeWrote(byte[] bytes) {
    String got = text(bytes);
    boolean isDue = got.isEmpty();
    for (Opening each : openings) {
      each.mayBeSource = each.mayBeSource && takes(each.output, got);
      isDue |= each.mayBeSource;
    }
    if (!isDue && !mayLackVotes()) {
      String difference = difference(openings.isEmpty() ? "" : openings.getLast().output, got);
      broken(Invariant.RIGHT_BYTES, "gets after %s bytes %s".formatted(delivered, difference));
    }
    delivered += bytes.length;
  }

  @Override
  public void edgeEnded() {
    if (openings.stream().noneMatch(e -> e.mayBeSource && e.hasEnded && e.output.isEmpty())
        && !mayLackVotes()) {
      broken(
          Invariant.RIGHT_BYTES,
          "ends in order after %s bytes, where the server has not ended it".formatted(delivered));
    }
  }

  @Override
  public void edgeReset() {
    boolean isRefused = openings.isEmpty() && streams.mayBeFull();
    boolean isServers =
        openings.stream().anyMatch(e -> e.mayBeSource && e.isReset && e.output.isEmpty());
    if (!mayBreak && !isRefused && !isServers && !mayLackVotes()) {
      broken(
          Invariant.CONNECTIONS_HOLD,
          "is reset after %s bytes, although its edge runs and was heard, and no save has cut it"
              .formatted(delivered));
    }
  }

  // ---------------------------------------------------------------- at the server

  Opening opened(ResettableConnection connection) {
    if (!openings.isEmpty() && !mayOpenAgain()) {
      broken(Invariant.INPUT_ONCE, "is opened a second time at the server");
    }
    openings.add(new Opening(connection));
    return openings.getLast();
  }

  /** The connection as the server has it. */
  final class Opening implements ResettableConnection {
    private final ResettableConnection real;

    /** What the server has sent, and the client has not got. */
    private final StringBuilder output = new StringBuilder();

    /** True while all that the client has got may have come from here. */
    private boolean mayBeSource = delivered == 0;

    private boolean hasEnded;
    private boolean hasGotEnd;
    private boolean isPaused;
    private boolean isClosed;
    private boolean isReset;
    private boolean isDropped;

    private Opening(ResettableConnection real) {
      this.real = real;
    }

    private boolean isWritable() {
      return !hasEnded && !isReset && !isDropped;
    }

    void received(byte[] bytes) {
      reader = reader == null ? this : reader;
      if (!equals(reader)) {
        broken(Invariant.INPUT_ONCE, "gives its bytes to two connections of the server");
      } else if (!takes(input, text(bytes))) {
        broken(Invariant.INPUT_ONCE, "gives the server " + difference(input, text(bytes)));
      }
    }

    void ended() {
      if (hasGotEnd || !hasInputEnded || !input.isEmpty()) {
        broken(Invariant.INPUT_ONCE, "ends at the server, where the client has not ended it");
      }
      hasGotEnd = true;
      isClosed |= hasEnded;
    }

    void dropped() {
      isDropped = true;
      mayBreak |= streams.mayDrop(client);
    }

    @Override
    public InetSocketAddress client() {
      return real.client();
    }

    @Override
    public void send(byte[] bytes) {
      output.append(isWritable() ? text(bytes) : "");
      real.send(bytes);
    }

    @Override
    public long unsentBytes() {
      return real.unsentBytes();
    }

    @Override
    public void pause(boolean on) {
      isPaused = on;
      real.pause(on);
    }

    @Override
    public void shutdownOutput() {
      hasEnded |= isWritable();
      isClosed |= hasGotEnd;
      real.shutdownOutput();
    }

    @Override
    public void close() {
      hasEnded |= isWritable();
      isClosed = true;
      real.close();
    }

    @Override
    public void reset() {
      isReset |= !isClosed && !isDropped;
      isClosed = true;
      real.reset();
    }

    /** A service may keep its connections in a hash table, whose order must be the hosts'. */
    @Override
    public int hashCode() {
      return real.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Opening opening && real.equals(opening.real);
    }

    @Override
    public String toString() {
      return real.toString();
    }
  }
}
