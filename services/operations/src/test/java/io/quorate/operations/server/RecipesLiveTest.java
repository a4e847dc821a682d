package io.quorate.operations.server;

import static io.quorate.operations.server.RecipeFabric.SEED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.FabricFile;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import io.quorate.ovs.Live;
import io.quorate.ovs.run.FaultPlayer;
import io.quorate.ovs.run.LinkFaultInjector;
import io.quorate.ovs.run.RandomFaults;
import io.quorate.ovs.run.RunFaults;
import io.quorate.ovs.run.TestFabric;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.topology.LinkMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The recipes of {@code examples/servers} with their real clients. {@code -Dquorate.minutes} makes
 * the random faults last longer, {@code -Dquorate.seed} draws others, and {@code -Dquorate.recipe}
 * chooses one recipe.
 */
@Live(openVSwitch = true, programs = "memcached")
final class RecipesLiveTest {

  private static final Duration FAULTS =
      Duration.ofSeconds(Math.max(20, 60 * Long.getLong("quorate.minutes", 0)));

  /** A client tries so often after the faults, since nothing repeats a datagram of some. */
  private static final int TRIES = 5;

  @TempDir private Path folder;

  /** True if the recipe's client has succeeded. */
  private boolean client(RecipeFabric on, String recipe, String host, String verb, int number) {
    Path client = RecipeFabric.file(recipe, "client");
    return on.attempt(host, "TMPDIR=%s %s %s %d".formatted(folder, client, verb, number))
        .isSuccess();
  }

  /** Without deterministic mode, a replay would bring back the key that has expired. */
  @Tag("long")
  @Test
  void aKeyThatHasExpiredStaysGoneWhenEveryHostHasCrashed() throws IOException {
    try (RecipeFabric service = new RecipeFabric("memcached")) {
      Patience.until("nothing is stored", () -> client(service, "memcached", "c1", "put", 1));
      Patience.until("nothing expires", () -> client(service, "memcached", "c2", "get", 1));

      service.crash("h1", "h2", "h3");

      service.assertAllHostsAgree();
      Patience.until("the key is lost", () -> client(service, "memcached", "c2", "get", 1));
      service.assertAllHostsAgree();
    }
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "dns, knotd, knot",
    "dhcp, kea-dhcp4, kea-dhcp4-server",
    "radius, freeradius, freeradius",
    "memcached, memcached, memcached",
    "coap, coap-server-notls, libcoap3-bin"
  })
  void noChangeByUdpIsLostUnderRandomFaults(String recipe, String program, String debian)
      throws IOException {
    var _ = Programs.require(program, debian);
    assertNoAcknowledgedChangeIsLost(recipe);
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "redis, redis-server, redis-server",
    "postgresql, pg_ctlcluster, postgresql",
    "mariadb, mariadb-install-db, mariadb-server",
    "mosquitto, mosquitto, mosquitto",
    "nginx, nginx, nginx-light",
    "node, node, nodejs",
    "java, java, default-jdk-headless",
    "nats, nats-server, nats-server"
  })
  void noChangeByTcpIsLostUnderRandomFaults(String recipe, String program, String debian)
      throws IOException {
    var _ = Programs.require(program, debian);
    switch (recipe) {
      case "redis" -> {}
      case "mosquitto" -> Programs.assumeOnPath("mosquitto_pub");
      default -> RecipeFabric.assumeNewestRevision();
    }
    assertNoAcknowledgedChangeIsLost(recipe);
  }

  private void assertNoAcknowledgedChangeIsLost(String recipe) throws IOException {
    String chosen = System.getProperty("quorate.recipe", recipe);
    assumeTrue(chosen.equals(recipe), "only " + chosen + " was chosen");
    FaultSchedule schedule =
        RandomFaults.draw(
            FabricFile.read(RecipeFabric.file(recipe, "fabric.yaml")),
            LinkMode.EMULATED,
            SEED,
            FAULTS.toNanos());
    String server = RecipeFabric.file(recipe, "serve").toString();

    try (RecipeFabric service = new RecipeFabric(recipe, server, LinkMode.EMULATED, schedule)) {
      CompletableFuture<Long> faults =
          CompletableFuture.supplyAsync(
              () -> play(service.fabric, schedule), Thread.ofPlatform()::start);
      List<Integer> acknowledged = new ArrayList<>();
      int tried = 0;
      while (!faults.isDone() || (acknowledged.isEmpty() && tried < 10 * TRIES)) {
        if (client(service, recipe, "c1", "put", ++tried)) {
          acknowledged.add(tried);
        }
      }
      long injected = faults.join();

      assertReplayKeeps(service, recipe, acknowledged);
      System.out.printf(
          "%s: %d faults, %d of %d changes acknowledged and kept, %d steps; %s%n",
          recipe,
          injected,
          acknowledged.size(),
          tried,
          service.hosts().getFirst().packets(),
          service.fabric.processes.notes(0).events().stream()
              .collect(Collectors.groupingBy(HostNotes.Event::kind, Collectors.counting())));
    }
  }

  /** The random faults may have restarted no server, so one host crashes before the check. */
  private void assertReplayKeeps(RecipeFabric service, String recipe, List<Integer> changes) {
    service.assertAllHostsAgree();
    service.crash("h1");
    service.assertAllHostsAgree();
    // A recipe's client may take a second for each, and the radius recipe changes nothing.
    assertThat(recipe.equals("radius") ? changes.subList(0, 1) : changes)
        .as("-Dquorate.recipe=%s -Dquorate.seed=%d", recipe, SEED)
        .isNotEmpty()
        .allMatch(number ->
            IntStream.range(0, TRIES).anyMatch(_ -> client(service, recipe, "c2", "get", number)));
    service.assertAllHostsAgree();
  }

  /** Returns how many faults there were. */
  private static long play(TestFabric on, FaultSchedule schedule) {
    try (LinkFaultInjector links = new LinkFaultInjector(on.live)) {
      FaultPlayer player =
          new RunFaults(on.live, on.processes, SEED, links::apply, _ -> {}).player();
      player.play(schedule, System.nanoTime(), FAULTS.toNanos(), _ -> false);
      return player.injected();
    }
  }
}
