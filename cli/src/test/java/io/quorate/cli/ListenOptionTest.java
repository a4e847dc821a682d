package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ovs.edge.ListenAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which servers may listen beyond loopback. */
final class ListenOptionTest {
  private static void listen(String server) {
    String command = server.replace("@", Invocation.ROOT.resolve("examples/servers") + "/");
    ListenOption.requirePassword(ListenAddress.parse("0.0.0.0:7000"), command, _ -> false);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "@redis/serve",
        "cd /srv && exec @redis/serve --requirepass ''",
        "REDISCLI_AUTH= @redis/serve",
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
        "REDISCLI_AUTH=secret @redis/serve",
        "@nats/serve --auth secret",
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
