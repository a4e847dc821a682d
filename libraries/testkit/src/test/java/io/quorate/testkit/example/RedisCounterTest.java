package io.quorate.testkit.example;

import io.quorate.fixture.Programs;
import io.quorate.fixture.Till;
import io.quorate.spi.Step;
import io.quorate.testkit.Server;
import io.quorate.testkit.Trial;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.lifecycle.BeforeProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
@Tag("long")
@net.jqwik.api.Tag("real")
@net.jqwik.api.Tag("long")
class RedisCounterTest {
  @BeforeEach
  @BeforeProperty
  void needsRedis() {
    Till.assumeRealServers();
    Programs.assumeOnPath("redis-server");
  }

  static final Server REDIS =
      Server.tcp("redis-server --port $SERVICE_PORT --protected-mode no --dir $SERVER_DIR");

  static Step<Long> next(long count, String request) {
    long after = count + Long.parseLong(request.substring("INCRBY n ".length()));
    return new Step<>(after, ":" + after);
  }

  @Test
  void countsUnderFaults() {
    Trial.server(REDIS)
        .requests(random -> "INCRBY n " + random.nextInt(1, 1_000))
        .model(0L, RedisCounterTest::next)
        .runs(20)
        .check();
  }

  @Property(tries = 10, seed = "1")
  void countsAnySteps(@ForAll @Size(min = 1, max = 20) List<Short> steps) {
    Trial.server(REDIS)
        .requests(steps.stream().map(step -> "INCRBY n " + step).toList())
        .model(0L, RedisCounterTest::next)
        .runs(3)
        .check();
  }
}
