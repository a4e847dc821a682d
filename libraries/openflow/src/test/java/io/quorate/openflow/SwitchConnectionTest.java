package io.quorate.openflow;

import static io.quorate.openflow.OpenFlowVersion.V13;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How a connection to a switch comes about, ends, and comes back. */
@Tag("real")
final class SwitchConnectionTest extends OneBridge {
  @Test
  void theSwitchMayAlsoComeToUs() throws Exception {
    LinkedBlockingQueue<OpenFlowSwitch> arrived = new LinkedBlockingQueue<>();
    SwitchSettings settings = SwitchSettings.of(List.of(V13), TIMEOUT);
    SwitchTables want = SwitchTest.tables(List.of(), "priority=4,actions=output:1");
    try (OpenFlowListener listener =
        OpenFlowListener.listen(OpenFlowListener.loopback(0), settings, arrived::add)) {
      InetSocketAddress at = (InetSocketAddress) listener.address();
      ovs.tool("ovs-vsctl", "set-controller", "br0", "tcp:127.0.0.1:" + at.getPort());
      ovs.tool("ovs-vsctl", "set", "controller", "br0", "max_backoff=1000");
      OpenFlowSwitch connected = arrived.poll(Patience.LIMIT_MS, TimeUnit.MILLISECONDS);
      assertThat(connected).isNotNull();
      assertThat(connected.synchronise(want)).hasSize(1);
      LinkedBlockingQueue<List<Change>> again = new LinkedBlockingQueue<>();
      connected.listen(
          new SwitchListener() {
            @Override
            public void resynchronised(List<Change> changes) {
              again.add(changes);
            }
          });
      ovs.restartVswitchd();
      assertThat(again.poll(Patience.LIMIT_MS, TimeUnit.MILLISECONDS)).hasSize(1);
      assertThat(connected.readFlows()).hasSize(1);
      assertThat(arrived).isEmpty();
    }
  }

  @Test
  void aPassivePortOfTheBridgeIsConnectedToOverTcp() throws IOException {
    int port = ReservedPorts.take();
    ovs.tool("ovs-vsctl", "set-controller", "br0", "ptcp:" + port + ":127.0.0.1");
    InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    try (OpenFlowSwitch connected = OpenFlowSwitch.connect(address, List.of(V13), TIMEOUT)) {
      assertThat(connected.ports()).hasSize(4);
    }
  }

  @Test
  void onlyLoopbackIsListenedOnUnlessTold() {
    assertThatThrownBy(() ->
            OpenFlowListener.listen(
                new InetSocketAddress("0.0.0.0", 0), SwitchSettings.usual(), any -> {}))
        .hasMessageContaining("reachable from other machines");
  }

  @Test
  void aSwitchThatFallsSilentIsGivenUpAndSoughtAgain() throws Exception {
    SwitchSettings settings =
        new SwitchSettings(
            List.of(V13),
            TIMEOUT,
            Duration.ofMillis(500),
            Duration.ofMillis(10),
            Duration.ofMillis(100));
    try (OpenFlowSwitch connected = OpenFlowSwitch.connect(ovs.bridgeSocket("br0"), settings)) {
      LinkedBlockingQueue<String> told = new LinkedBlockingQueue<>();
      connected.listen(
          new SwitchListener() {
            @Override
            public void disconnected(String reason) {
              told.add(reason);
            }
          });
      ovs.pauseVswitchd();
      assertThat(told.poll(Patience.LIMIT_MS, TimeUnit.MILLISECONDS))
          .contains("stopped responding");
      ovs.resumeVswitchd();
      DummyOvs.await("the switch is not found again", () -> hasItsPorts(connected));
    }
  }

  /** On a busy machine a switch that runs may miss such hasty probes, too. */
  private static boolean hasItsPorts(OpenFlowSwitch connected) {
    try {
      return connected.isConnected() && connected.ports().size() == 4;
    } catch (OpenFlowException givenUpAgain) {
      return false;
    }
  }

  /** Whoever answered at first was not the switch yet. */
  @Test
  void aSwitchIsAwaitedThoughTheFirstConnectionCameToNothing() throws IOException {
    int port = ReservedPorts.take();
    OpenFlowSwitch sought;
    try (ServerSocket other = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      sought =
          OpenFlowSwitch.seek(
              other.getLocalSocketAddress(), SwitchSettings.of(List.of(V13), TIMEOUT));
      other.accept().close();
    }
    try (sought) {
      ovs.tool("ovs-vsctl", "set-controller", "br0", "ptcp:" + port + ":127.0.0.1");

      sought.awaitConnected();
      assertThat(sought.ports()).hasSize(4);
      sought.awaitConnected();
    }
  }
}
