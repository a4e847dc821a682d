package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On a starved machine, replies reach their switches late and are matched with later requests.
 * Clients retry meanwhile, so many replies are equal. The server is sound, so no host may be
 * blamed.
 */
class StalledLinksTest {
  private final Rack rack =
      new Rack("majority", _ -> request -> List.of(request + " done")).started();
  private final List<Server> all = Stream.of("h1", "h2", "h3").map(rack::server).toList();

  static IntStream seeds() {
    return IntStream.concat(
        IntStream.range(0, Integer.getInteger("seeds", 20)),
        IntStream.of(164, 198, 451, 480, 633, 701, 1_150, 2_043));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void everyHostComesBack(int seed) {
    play(seed);

    assertThat(rack.failedProofs()).as("seed " + seed).isEmpty();
  }

  /** In these runs, the switches cannot tell from a host's first replies that the host is sound. */
  @ParameterizedTest
  @ValueSource(ints = {134, 1_136})
  void aHostInDoubtComesBackByAReplay(int seed) {
    play(seed);

    assertThat(rack.events(Kind.IN_DOUBT)).hasSize(1);
  }

  private void play(int seed) {
    Random random = new Random(seed * 7_919L);
    Random crashes = new Random(~seed * 7_919L);
    int[] latest = new int[1 + random.nextInt(3)];
    for (int left = 40; left > 0; left--) {
      int client = random.nextInt(latest.length);
      latest[client] += random.nextInt(3) == 0 ? 1 : 0;
      rack.send(4_000 + client, "c" + client + " " + latest[client]);
      for (Server each : all) {
        each.holdsBack ^= random.nextInt(each.holdsBack ? 2 : 5) == 0;
        each.flush();
      }
      if (random.nextInt(30) == 0) {
        rack.node("S" + (1 + random.nextInt(3))).start();
      }
      if (crashes.nextInt(40) == 0 && seed % 2 == 1) {
        all.get(crashes.nextInt(3)).restart();
      }
      rack.run(1 + random.nextInt(1 << random.nextInt(10)));
    }
    for (Server each : all) {
      each.holdsBack = false;
      each.flush();
    }
    rack.run(5_000);
    all.getFirst().restart();
    rack.run(10_000);

    assertThat(rack.events(Kind.UNPROVEN)).as("seed " + seed).isEmpty();
    assertThat(rack.events(Kind.CONTRADICTED)).as("seed " + seed).isEmpty();
    rack.assertAllInStep();
  }
}
