package io.quorate.trunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.loop.LoopClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A loop that finds no peer says where it looked. */
@Timeout(120)
@Tag("real")
final class LoopClientTest {

  private static final TrunkConfig OWN = TrunkConfig.of(1, new Address("127.0.0.1", 0));
  private static final InetSocketAddress ANY_PORT = OWN.listen().resolve();

  @Test
  void aRefusedConnectionNamesTheAddress() throws IOException {
    try (Socket notListening = new Socket()) {
      notListening.bind(ANY_PORT);
      Address address = new Address("127.0.0.1", notListening.getLocalPort());

      // The limit runs out before the first attempt ends only on a busy machine.
      Throwable failure;
      do {
        try (LoopClient client = LoopClient.to(OWN, PeerConfig.of(2, address))) {
          failure = catchThrowable(() -> client.awaitConnection(Duration.ofMillis(500)));
        }
      } while (String.valueOf(failure).endsWith("not connected yet"));

      assertThat(failure)
          .hasMessageStartingWith("no connection to peer 2: cannot connect to " + address + ": ");
    }
  }

  @Test
  void aServerThatIsNoTrunkIsNamedToo() throws IOException {
    try (ServerSocket silent = new ServerSocket()) {
      silent.bind(ANY_PORT);
      Address address = new Address("127.0.0.1", silent.getLocalPort());

      try (LoopClient client = LoopClient.to(OWN, PeerConfig.of(2, address))) {
        assertThatThrownBy(() -> client.awaitConnection(Duration.ofMillis(10)))
            .hasMessageStartingWith("no connection to peer 2 at " + address + ": ");
      }
    }
  }

  @Test
  void aPeerWithoutAnAddressIsAwaitedAtOurs() {
    try (LoopClient client = LoopClient.to(OWN, new PeerConfig(2, null, PeerOptions.DEFAULT))) {
      assertThatThrownBy(() -> client.awaitConnection(Duration.ofMillis(10)))
          .hasMessageContaining("peer 2 (expected to connect to 127.0.0.1:");
    }
  }
}
