package io.quorate.sim.hosts;

import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.StepReport.Datagram;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.sim.invariant.RightAnswers;
import java.nio.charset.StandardCharsets;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A built-in server that uses all that the log's clock allows. Beside its answers it sends the time
 * and random numbers: to the sender of a request, to another client, from another port, and from
 * timers. No two of these datagrams are equal, and none has the form of an answer.
 */
final class ProgramWithTimers implements SteppedServer.Program {

  private static final int EACH_ONE_IN = 8;
  private static final int LONG_ONE_IN = 32;
  private static final int LONG_BYTES = 3_000;

  /** Timers are set for up to 25 µs, or twice that, and so on up to 400 ms. */
  private static final long SHORTEST_NS = 25_000;

  private static final int TIMER_SCALES = 15;

  private final SteppedServer.Program answers;
  private final BooleanSupplier strays;

  /** By its time, the request that has set each timer. */
  private final NavigableMap<Long, Step> timers = new TreeMap<>();

  private @Nullable Step last;

  /** The latest request from another host than that of {@link #last}. */
  private @Nullable Step other;

  /** While {@code strays} is true, the server sends wrong datagrams in place of its own. */
  ProgramWithTimers(SteppedServer.Program answers, BooleanSupplier strays) {
    this.answers = answers;
    this.strays = strays;
  }

  @Override
  public boolean received(Step request, SteppedServer server) {
    if (!answers.received(request, server)) {
      return false;
    }
    other = last != null && last.client() != request.client() ? last : other;
    last = request;
    if (isOneIn(EACH_ONE_IN, server)) {
      send("reply", request, request.port(), server);
    }
    if (isOneIn(EACH_ONE_IN, server) && other != null) {
      send("notice", other, request.port(), server);
    }
    if (isOneIn(EACH_ONE_IN, server)) {
      send("transfer", request, request.port() ^ 1, server);
    }
    if (isOneIn(EACH_ONE_IN, server)) {
      setTimer(request, server);
    }
    return true;
  }

  @Override
  public long timerNs() {
    return timers.isEmpty() ? SteppedServer.NEVER : timers.firstKey();
  }

  @Override
  public void woken(SteppedServer server) {
    Step request = timers.pollFirstEntry().getValue();
    if (!isOneIn(EACH_ONE_IN, server)) {
      send("timer", request, request.port(), server);
    }
    if (isOneIn(EACH_ONE_IN, server)) {
      setTimer(request, server);
    }
  }

  private void setTimer(Step request, SteppedServer server) {
    long longestNs = SHORTEST_NS << server.random().nextInt(TIMER_SCALES);
    timers.put(server.nowNs() + 1 + server.random().nextLong(longestNs), request);
  }

  private void send(String what, Step to, int port, SteppedServer server) {
    long nonce = server.random().nextLong();
    String padding = ".".repeat(isOneIn(LONG_ONE_IN, server) ? LONG_BYTES : 0);
    boolean isStray = strays.getAsBoolean();
    String text =
        (isStray ? RightAnswers.STRAY : "* " + what) + "/" + server.nowNs() + "/" + nonce + padding;
    // At another edge, a stray datagram meets no vote that contradicts it.
    Step client = isStray && nonce < 0 && other != null ? other : to;
    byte[] payload = text.getBytes(StandardCharsets.US_ASCII);
    server.send(new Datagram(client.client(), client.clientPort(), port, 0, payload));
  }

  private static boolean isOneIn(int all, SteppedServer server) {
    return server.random().nextInt(all) == 0;
  }
}
