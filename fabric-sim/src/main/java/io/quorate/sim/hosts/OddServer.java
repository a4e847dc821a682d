package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.server.RedisServer;
import io.quorate.fabric.server.ResettableConnection;
import io.quorate.spi.ServiceContext;
import io.quorate.spi.StreamService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The server of the {@link OddClients}, which come from odd ports; the others get a {@link
 * RedisServer}. By the log's random numbers it does all that a server can: it greets, answers at
 * any length, writes to other connections and from timers, stops reading, closes and resets.
 */
final class OddServer implements StreamService {
  private static final int SHORT_BYTES = 60;

  /** Up to three windows. */
  private static final int LONG_BYTES = 200_000;

  /** More than a window of parcels. */
  private static final int BURST_STEPS = 50;

  private static final int WAIT_MS_MAX = 100;

  /** The pieces of a long write cause something only now and then. */
  private static final int PIECE_ONE_IN = 16;

  private final StreamService redis;
  private final Predicate<Connection> strays;
  private final List<Connection> open = new ArrayList<>();
  private final NavigableMap<Long, List<Runnable>> timers = new TreeMap<>();
  private @Nullable ServiceContext context;

  /** While {@code strays} is true, the server sends other bytes than its own. */
  OddServer(RedisServer redis, Predicate<Connection> strays) {
    this.redis = redis;
    this.strays = strays;
  }

  private static boolean isOdd(Connection connection) {
    return connection.client().getPort() % 2 == 1;
  }

  @Override
  public void start(ServiceContext given) {
    context = given;
    // A server that keeps its files still loses its connections and timers when it restarts.
    open.clear();
    timers.clear();
    redis.start(given);
  }

  private ServiceContext context() {
    return Objects.requireNonNull(context);
  }

  private int draw(int bound) {
    return context().random().nextInt(bound);
  }

  @Override
  public void opened(Connection connection) {
    if (isOdd(connection)) {
      open.add(connection);
      if (draw(4) == 0) {
        act(connection);
      }
    }
  }

  @Override
  public void received(Connection from, byte[] bytes) {
    if (!isOdd(from)) {
      redis.received(from, bytes);
    } else if (bytes.length <= OddClients.SHORT_BYTES || draw(PIECE_ONE_IN) == 0) {
      act(from);
    }
  }

  private void act(Connection on) {
    int lot = draw(100);
    if (lot < 60) {
      send(on, SHORT_BYTES);
    } else if (lot < 72) {
      sendToAny();
    } else if (lot < 80) {
      later(draw(WAIT_MS_MAX), () -> send(on, SHORT_BYTES));
    } else if (lot < 84) {
      on.pause(true);
      later(draw(WAIT_MS_MAX), () -> on.pause(false));
    } else if (lot < 86) {
      send(on, LONG_BYTES >> draw(6));
    } else if (lot == 86) {
      burst(on, draw(BURST_STEPS));
    } else if (lot == 87) {
      on.shutdownOutput();
    } else if (lot == 88) {
      send(on, SHORT_BYTES);
      on.close();
    } else if (lot == 89) {
      reset(on);
    }
  }

  private void reset(Connection on) {
    if (draw(2) == 0) {
      send(on, draw(4) == 0 ? LONG_BYTES >> draw(6) : SHORT_BYTES);
    }
    ((ResettableConnection) on).reset();
  }

  private void burst(Connection to, int left) {
    send(to, SHORT_BYTES);
    if (left > 0) {
      later(0, () -> burst(to, left - 1));
    }
  }

  private void sendToAny() {
    if (!open.isEmpty()) {
      send(open.get(draw(open.size())), SHORT_BYTES);
    }
  }

  private void send(Connection to, int bytesMax) {
    byte[] bytes = OddClients.letters(new SeededRandom(context().random().nextLong()), bytesMax);
    bytes[0] = strays.test(to) ? (byte) '!' : bytes[0];
    to.send(bytes);
  }

  @Override
  public void ended(Connection from) {
    if (isOdd(from) && draw(2) == 0) {
      act(from);
      later(draw(WAIT_MS_MAX), from::close);
    } else {
      from.close();
    }
  }

  @Override
  public void closed(Connection connection) {
    if (open.remove(connection) && draw(4) == 0) {
      sendToAny();
    }
    redis.closed(connection);
  }

  @Override
  public String answer(String request) {
    sendToAny();
    return Long.toString(context().random().nextLong());
  }

  private void later(int delayMs, Runnable action) {
    timers.computeIfAbsent(context().nowMs() + 1 + delayMs, _ -> new ArrayList<>()).add(action);
    context().wakeAt(timers.firstKey());
  }

  @Override
  public void wake() {
    Map.Entry<Long, List<Runnable>> due = timers.pollFirstEntry();
    due.getValue().forEach(Runnable::run);
    context().wakeAt(timers.isEmpty() ? Long.MAX_VALUE : timers.firstKey());
  }
}
