package io.quorate.control.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.store.ControlStore;
import io.quorate.fixture.ReservedPorts;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The start and the end of a controller. */
@Tag("real")
final class ControlServerTest {

  /** Its read ends only when it is closed. */
  private static final class SilentStore implements ControlStore {
    final CompletableFuture<Boolean> wasRead = new CompletableFuture<>();
    private final CompletableFuture<Contents> contents = new CompletableFuture<>();

    @Override
    public CompletableFuture<Contents> read() {
      wasRead.complete(true);
      return contents;
    }

    @Override
    public CompletableFuture<Long> revision() {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Boolean> commit(Commit commit) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<List<Commit>> watch(long after) {
      return new CompletableFuture<>();
    }

    @Override
    public void close() {
      contents.completeExceptionally(new IOException("the store is closed"));
    }
  }

  private final SilentStore store = new SilentStore();
  private final ControlConfig config = ControlConfig.of(() -> store);

  @Test
  void aSecondStartOnTheSamePortDoesNotReplaceTheFirstInTheStore() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Address address = new Address("127.0.0.1", taken.getLocalPort());
      assertThatThrownBy(() -> ControlServer.open(config.withListen(address)))
          .hasMessageContaining(address.toString());
    }
    assertThat(store.wasRead).isNotDone();
  }

  @Test
  void closingEndsAllCallsAndLogsNothing() {
    List<String> log = new CopyOnWriteArrayList<>();
    ControlServer server = ControlServer.open(config.withLog(log::add));
    var before = server.transact(_ -> true);
    store.wasRead.join();
    server.close();
    assertThat(List.<CompletableFuture<?>>of(server.ready(), before, server.transact(_ -> true)))
        .allSatisfy(call -> assertThatThrownBy(call::join).hasMessageContaining("has stopped"));
    assertThat(log).isEmpty();
  }

  @Test
  void aControllerThatNoSwitchCouldReachDoesNotStart() {
    try (ControlServer _ = ControlServer.open(config.withUsualSwitchPorts())) {
      assertThatThrownBy(() -> ControlServer.open(config.withUsualSwitchPorts()))
          .hasMessageContaining("no switch can connect");
    } catch (IllegalStateException e) {
      assertThat(e).hasMessageContaining("no switch can connect"); // Another program has the ports.
    }
  }

  @Test
  void aControllerStartsAgainOnPortsThatItsSwitchesHaveJustUsed() throws IOException {
    InetSocketAddress bridges =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.take());
    InetSocketAddress databases =
        new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.take());
    ControlConfig listening = config.withSwitchPorts(bridges, databases);
    try (Socket bridge = new Socket();
        Socket database = new Socket()) {
      try (ControlServer _ = ControlServer.open(listening)) {
        bridge.connect(bridges);
        database.connect(databases);
        assertThat(bridge.getInputStream().read()).isNotNegative();
        assertThatThrownBy(() -> ControlServer.open(listening))
            .hasMessageContaining("no switch can connect");
      }
      ControlServer.open(listening).close();
    }
  }
}
