package io.quorate.fabric.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RecentClientsTest {

  @Test
  void evictsTheLeastRecentlySeen() {
    SplittableRandom random = new SplittableRandom(1);
    RecentClients clients = new RecentClients();
    LinkedHashMap<String, Long> expected = new LinkedHashMap<>();
    for (long id = 1; id < 30_000; id++) {
      String name = "c" + random.nextInt(2 * RecentClients.CLIENTS_MAX);
      RecentClients.Client client =
          clients.see(name.getBytes(StandardCharsets.UTF_8), name.length());
      assertThat(client.requestId).isEqualTo(expected.getOrDefault(name, 0L));
      client.requestId = id;
      expected.putLast(name, id);
      if (expected.size() > RecentClients.CLIENTS_MAX) {
        expected.pollFirstEntry();
      }
    }
    assertThat(clients.leastRecentFirst().stream().map(each -> each.requestId).toList())
        .isEqualTo(List.copyOf(expected.values()));
  }
}
