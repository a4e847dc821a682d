package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Programs;
import io.quorate.fixture.Till;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Campaigns with the recipes' servers and requests. {@code -Dseeds=300} makes them longer. */
@Tag("real")
@Tag("long")
final class SimulatedRecipesTest {
  private static final long FIRST_SEED = 361_020_000;

  @TempDir private Path classes;

  @ParameterizedTest
  @CsvSource({
    "redis, redis-server, redis-server, --workload redis",
    "memcached, memcached, memcached, --tcp --workload memcached",
    "mosquitto, mosquitto, mosquitto, --tcp",
    "node, node, nodejs, --tcp",
    "java, java, default-jdk-headless, --tcp",
    "nats, nats-server, nats-server, --tcp",
    "coap, coap-server-notls, libcoap3-bin, --deterministic"
  })
  void aCampaignIsClean(String recipe, String program, String debianPackage, String options) {
    Till.assumeRealServers();
    var _ = Programs.require(program, debianPackage);
    Path folder = Invocation.ROOT.resolve("examples/servers").resolve(recipe);
    int seeds = Integer.getInteger("seeds", 50);
    String server = ShellText.word(folder.resolve("serve").toString());
    List<Object> words =
        new ArrayList<>(
            List.of(
                "soak",
                folder.resolve("fabric.yaml"),
                "--seeds",
                FIRST_SEED + ".." + (FIRST_SEED + seeds - 1),
                "--server",
                server,
                "--requests",
                folder.resolve("requests")));
    words.addAll(List.of(options.split(" ", -1)));
    if (recipe.equals("java")) {
      ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
      assertThat(
              javac.run(
                  System.out,
                  System.err,
                  "--release=17",
                  "-d",
                  classes.toString(),
                  folder + "/Uploads.java"))
          .isZero();
      words.add("--files=" + classes);
    }

    Invocation soak = Invocation.of(words.toArray());

    assertThat(soak.exitCode()).as(soak.out() + soak.err()).isZero();
    assertThat(soak.field("verdicts")).startsWith(seeds + " fine");
  }
}
