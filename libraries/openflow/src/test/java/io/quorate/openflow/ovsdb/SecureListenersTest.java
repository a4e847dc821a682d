package io.quorate.openflow.ovsdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.DummyAuthority;
import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.openflow.OpenFlowListener;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchSettings;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Open vSwitch dials a controller and a manager, with TLS. */
@Tag("real")
class SecureListenersTest {
  private static final SwitchSettings PLAIN =
      SwitchSettings.of(SwitchSettings.usual().versions(), Patience.LIMIT);

  @TempDir private Path directory;
  private final BlockingQueue<OpenFlowSwitch> bridges = new LinkedBlockingQueue<>();
  private final BlockingQueue<Ovsdb> databases = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> bridgeRefusals = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> databaseRefusals = new LinkedBlockingQueue<>();

  private static String target(SocketAddress address) {
    return "ssl:127.0.0.1:" + ((InetSocketAddress) address).getPort();
  }

  @Test
  void aSwitchIsRefusedUntilItsAuthorityIsTrusted() throws Exception {
    DummyAuthority ours = DummyAuthority.create(directory.resolve("ours"));
    DummyAuthority theirs = DummyAuthority.create(directory.resolve("theirs"));
    AtomicReference<SSLContext> context = new AtomicReference<>(ours.trusting(ours));
    SwitchSettings settings = PLAIN.withTls(context::get);
    SocketAddress any = OpenFlowListener.loopback(0);
    try (DummyOvs ovs = DummyOvs.start(directory);
        OpenFlowListener controller = OpenFlowListener.listen(any, settings, bridges::add);
        OvsdbListener manager = OvsdbListener.listen(any, settings, databases::add)) {
      controller.onRefusal(bridgeRefusals::add);
      manager.onRefusal(databaseRefusals::add);
      ovs.addBridge("br0", 1);
      ovs.tool(
          "ovs-vsctl", "set-ssl", theirs.key() + "", theirs.certificate() + "", ours.trust() + "");
      ovs.tool(
          "ovs-vsctl",
          "set-controller",
          "br0",
          target(controller.address()),
          "--",
          "set-manager",
          target(manager.address()));

      for (BlockingQueue<String> refusals : List.of(bridgeRefusals, databaseRefusals)) {
        // The switch may also give an attempt up by itself.
        DummyOvs.await(
            "no refusal names the certificate",
            () -> refusals.stream().anyMatch(line -> line.contains("certificat")));
        assertThat(refusals)
            .allMatch(line -> line.startsWith("the handshake with 127.0.0.1 failed: "));
      }
      assertThat(bridges).isEmpty();
      assertThat(databases).isEmpty();

      context.set(ours.trusting(theirs));
      OpenFlowSwitch bridge = bridges.poll(Patience.LIMIT_MS, TimeUnit.MILLISECONDS);
      Ovsdb database = databases.poll(Patience.LIMIT_MS, TimeUnit.MILLISECONDS);
      assertThat(JoinedPort.of("br0", database.view(), bridge))
          .extracting(JoinedPort::name)
          .contains("br0-1");
    }
  }

  @Test
  void aManagerBeyondLoopbackNeedsTls() {
    assertThatThrownBy(() -> OvsdbListener.listen(new InetSocketAddress(0), PLAIN, databases::add))
        .hasMessageEndingWith("listen on a loopback address, or use TLS");
  }
}
