package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.operations.recipe.ServerCommand;
import io.quorate.ovs.edge.ListenAddress;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which servers may listen beyond loopback. */
final class ListenOptionTest {
  private static void listen(String server) {
    String command = server.replace("@", Invocation.ROOT.resolve("examples/servers") + "/");
    ListenOption.requirePassword(
        ListenAddress.parse("0.0.0.0:7000"),
        new ServerCommand(command, Path.of(""), Map.of("SECRET", "s")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@redis/serve",
        "cd /srv && exec @redis/serve --requirepass ''",
        "REDISCLI_AUTH= @redis/serve",
        "cd @redis && ./serve",
        "cd @redis && setarch x86_64 ./serve & wait",
        "REDISCLI_AUTH=unexported; @redis/serve",
        "@redis/serve --requirepass \"$UNSET\"",
        "echo --requirepass secret; @redis/serve",
        "@nats/serve --pass secret",
        "@nats/serve --auth=",
        "@memcached/serve --auth ignored",
        "@coap/serve",
        "@dhcp/serve",
        "@java/serve",
        "@memcached/serve",
        "@mosquitto/serve",
        "@nats/serve",
        "@nginx/serve",
        "@node/serve"
      })
  void aRecipeWithoutAPasswordIsRefused(String server) {
    assertThatThrownBy(() -> listen(server)).hasMessageContaining("no password");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@redis/serve --requirepass secret",
        "@nats/serve --user shop --pass secret",
        "@nats/serve --auth=secret",
        "REDISCLI_AUTH=secret @redis/serve",
        "@nats/serve --auth secret",
        "cd @redis && ./serve --requirepass \"$SECRET\"",
        "cd @redis && ./serve --requirepass $(cat secret)",
        "export REDISCLI_AUTH=$SECRET; cd @redis; ./serve",
        "cd @redis && ./own-server",
        "@dns/serve",
        "@mariadb/serve",
        "@postgresql/serve",
        "@radius/serve",
        "./own-server"
      })
  void anyOtherServerMayListen(String server) {
    assertThatCode(() -> listen(server)).doesNotThrowAnyException();
  }
}
