package io.quorate.fabric.client;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.history.HistoryRecorder;
import io.quorate.fabric.app.Dialect;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.script.Mark;
import io.quorate.fabric.script.RequestScript;
import io.quorate.fabric.script.ScriptLine;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Draws which of a user's requests one client process sends next, and with which marks. */
public final class ScriptRequests implements RequestSource {
  /** The most requests of a session whose lines are drawn one by one. */
  private static final int SHUFFLED_MAX = 32;

  private final RealServer server;
  private final SeededRandom random;

  /** What is left to send on the present connection. */
  private List<ScriptLine> left = List.of();

  private int nextSession;

  /** If false, nothing ends the connection early, so that long sessions reach their ends too. */
  private boolean mayBreak;

  public ScriptRequests(RealServer server, SeededRandom random) {
    this.server = server;
    this.random = random;
    this.mayBreak = random.nextBoolean();
  }

  @Override
  public Request next() {
    Dialect dialect = server.dialect();
    return listed(
        dialect == null ? nextLine().toString() : marked(dialect.requests().apply(random)));
  }

  /**
   * A test's request with random marks. A client resets at most once, since each request with an
   * unknown outcome makes the history harder to check.
   */
  public String marked(String request) {
    ScriptLine line = disturbed(ScriptLine.ofLiteral(request));
    mayBreak &= !line.has(Mark.Kind.RESET);
    return line.toString();
  }

  private ScriptLine nextLine() {
    if (left.isEmpty()) {
      left = session(Objects.requireNonNull(server.script()));
      mayBreak = random.nextBoolean();
    }
    ScriptLine written = left.getFirst();
    ScriptLine line = disturbed(written);
    boolean isBrokenOff = line.endsConnection() && !written.endsConnection();
    left = isBrokenOff ? List.of() : left.subList(1, left.size());
    return left.isEmpty() && !line.endsConnection() ? line.with(Mark.Kind.CLOSE.mark()) : line;
  }

  /** Half of the sessions follow the order of the file. */
  private List<ScriptLine> session(RequestScript script) {
    boolean isInOrder = random.nextBoolean();
    int index = isInOrder ? nextSession : random.nextInt(script.sessions().size());
    nextSession = (index + 1) % script.sessions().size();
    List<ScriptLine> lines = script.sessions().get(index);
    if (isInOrder || !script.mayReorder()) {
      return lines;
    }
    return random.nextBoolean()
        ? lines.subList(random.nextInt(lines.size()), lines.size())
        : IntStream.rangeClosed(0, random.nextInt(SHUFFLED_MAX))
            .mapToObj(_ -> lines.get(random.nextInt(lines.size())))
            .toList();
  }

  private ScriptLine disturbed(ScriptLine line) {
    return server.hasStreams()
        ? line.disturbed(random, server.bytes(line).length, this::isAllowed)
        : line;
  }

  private boolean isAllowed(Mark.Kind kind) {
    return switch (kind) {
      case RESET, SHUTDOWN, CLOSE -> mayBreak;
      case NOWAIT -> server.decoder() == null;
      case SPLIT, SLOW -> true;
    };
  }

  @Override
  public Request listed(String command) {
    boolean isChecked = server.dialect() != null && server.hasModel();
    return new Request(
        isChecked ? OwnService.REQUEST : ScriptLine.SEND, null, command, command, false);
  }

  @Override
  public boolean answered(String answer, HistoryRecorder history, int process, long nowNs) {
    history.ok(process, answer, nowNs);
    return true;
  }
}
