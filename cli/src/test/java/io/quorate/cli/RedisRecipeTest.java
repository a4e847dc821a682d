package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fixture.Patience;
import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scripts of the recipe around one Redis, as in a restart from files. */
@Tag("real")
final class RedisRecipeTest {
  private static final Path RECIPE = Invocation.ROOT.resolve("examples/servers/redis");

  @TempDir private Path folder;

  @Test
  void unchangedOptionsDoNotUndoWhatAClientHasSet() {
    Programs.assumeOnPath("redis-server", "redis-cli");
    String first = "--maxmemory 100mb --appendonly no --save '' --rename-command FLUSHALL ''";

    assertThat(serve(first, "config set maxmemory 0", "config set appendonly yes", "set a 1"))
        .containsOnly("OK");
    assertThat(serve(first, "config get maxmemory", "get a", "flushall", "get a"))
        .startsWith("maxmemory\n0", "1")
        .endsWith("1");

    for (int start = 0; start < 2; start++) {
      assertThat(serve("--maxmemory 5000000", "config get maxmemory", "config set hz 20"))
          .startsWith("maxmemory\n5000000");
    }
    assertThat(serve(first, "config get maxmemory")).containsExactly("maxmemory\n104857600");
  }

  /** Starts the server, returns its replies to these requests, and ends it in order. */
  private List<String> serve(String options, String... requests) {
    Process server = UncheckedIo.get(() -> start("exec \"$0\"/serve >log " + options));
    try {
      Patience.until(
          "Redis does not start",
          () -> !server.isAlive() || run("redis-cli -s admin ping").equals("PONG"));
      List<String> replies =
          List.of(requests).stream().map(each -> run("redis-cli -s admin " + each)).toList();
      assertThat(run("\"$0\"/flush && echo flushed")).endsWith("flushed");
      return replies;
    } finally {
      server.destroy();
      server.onExit().join();
    }
  }

  private String run(String command) {
    return UncheckedIo.get(
        () -> new String(start(command).getInputStream().readAllBytes(), UTF_8).strip());
  }

  private Process start(String command) throws IOException {
    ProcessBuilder shell =
        Programs.builder(List.of("sh", "-c", command, RECIPE.toAbsolutePath().toString()));
    shell.environment().put("SERVER_DIR", folder.toString());
    shell.environment().put("SERVER_USER", System.getProperty("user.name"));
    shell.environment().put("SERVICE_PORT", "0");
    return shell.directory(folder.toFile()).redirectErrorStream(true).start();
  }
}
