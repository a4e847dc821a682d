package io.quorate.testkit.example;

import io.quorate.spi.StreamService;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Adds the number on each line, and answers with the sum. */
public class Sum implements StreamService {
  private final Map<Connection, Long> begun = new HashMap<>();
  private long sum;

  @Override
  public void received(Connection from, byte[] bytes) {
    for (byte each : bytes) {
      if (each == '\n') {
        sum += begun.getOrDefault(from, 0L);
        begun.remove(from);
        from.send((sum + "\n").getBytes(StandardCharsets.UTF_8));
      } else {
        begun.put(from, 10 * begun.getOrDefault(from, 0L) + each - '0');
      }
    }
  }

  @Override
  public void closed(Connection connection) {
    begun.remove(connection);
  }
}
