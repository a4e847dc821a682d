package io.quorate.cli;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.json.JsonObject;
import io.quorate.cli.DemoTenants.Guest;
import io.quorate.cli.DemoTenants.Tenant;
import io.quorate.cli.LabTraffic.Datagram;
import io.quorate.cli.LabTraffic.SteadyPing;
import io.quorate.control.server.ControlServer;
import io.quorate.fixture.Patience;
import io.quorate.fixture.ReservedPorts;
import io.quorate.operations.lab.LabHost;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.Wait;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What users of other controllers have reported, on real switches. */
@Live(
    openVSwitch = true,
    programs = {"udhcpc", "ethtool", "ping"})
@Tag("long")
@Timeout(600)
final class ControlScenariosTest extends TwoTenantLab {
  private static final InetSocketAddress OUTSIDE =
      new InetSocketAddress(SwitchLab.OUTSIDE_ADDRESS, 7000);

  @Test
  void aControllerRestartsWithALargeStore() {
    Guest peer = boot(red, "restart", "10.1.0.21", s3);
    String port =
        "{\"network_id\": \"%s\", \"project_id\": \"large\"}"
            .formatted(tenants.add("large").network());
    for (int bulk = 0; bulk < 4; bulk++) {
      api.call(
          "POST",
          "ports",
          IntStream.range(0, 250).mapToObj(_ -> port).collect(joining(",", "{\"ports\": [", "]}")));
    }
    api.awaitInstalled();
    try (SteadyPing ping = traffic.steadyPing(peer.host().namespace(), "10.1.0.11")) {
      String flows = flows(s3);
      long beforeNs = System.nanoTime();
      restart(ping::assertNoLoss);
      awaitActive(peer, s3);

      ping.assertNoLoss();
      assertFlows(s3, flows);
      double elapsed = (System.nanoTime() - beforeNs) / 1e9;
      assertThat(secondsSinceLastFlowWasWritten(s3))
          .as("no flow is written again")
          .isGreaterThan(elapsed);
    }
  }

  @Test
  void portsAreDeletedWhileNoControllerRuns() {
    Guest unplugged = boot(red, "unplugged", "10.1.0.22", s1);
    Guest deleted = boot(red, "deleted", "10.1.0.23", s1);
    String inPort = "in_port=" + ofport(s1, unplugged) + "[ ,]";
    assertThat(flows(s1)).containsPattern(inPort).contains(deleted.mac());
    restart(() -> {
      s1.run("ovs-vsctl del-port " + unplugged.host().device());
      try (ControlServer switchless = controllers.start("c2", false, 0)) {
        switchless.ready().join();
        new ControlClient(switchless.endpoint()).call("DELETE", "ports/" + deleted.port(), "");
      }
      assertThat(flows(s1)).contains(deleted.mac());
    });
    awaitActive(red1, s1);

    assertThat(flows(s1)).doesNotContainPattern(inPort).doesNotContain(deleted.mac());
    assertThat(port(unplugged).text("status")).isEqualTo("DOWN");
  }

  private static String ofport(LabSwitch at, Guest guest) {
    // On a slow machine it would add warnings to its output.
    return at.run("ovs-vsctl -vconsole:err get interface " + guest.host().device() + " ofport")
        .strip();
  }

  @Test
  void ovsVswitchdRestartsWithEmptyTables() {
    Guest guest = boot(red, "vswitchd", "10.1.0.24", s3);
    List<String> ofGuest = flows(s3).lines().filter(flow -> flow.contains(guest.mac())).toList();
    s3.daemon("ovs-vswitchd").end(false);
    Patience.until("the port stays active", () -> !api.isActive(guest.port()));
    s3.startSwitchDaemon();

    traffic.assertReaches(guest.host().namespace(), "10.1.0.11");
    awaitActive(guest, s3);
    traffic.assertReaches(guest.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
    awaitWitnesses();
    // Its routers may have moved meanwhile, so not all flows are as before.
    assertThat(flows(s3).lines())
        .containsAll(ofGuest)
        .hasSameSizeAs(api.call("GET", "switches/s3/flows", "").objects("flows"));
  }

  @Test
  void oneIfaceIdIsOnTwoSwitches() {
    Guest source = boot(red, "source", "10.1.0.25", s2);
    LabHost target = lab.addHost("target");
    try (SteadyPing ping = traffic.steadyPing(red1.host().namespace(), "10.1.0.25")) {
      target.wire(s3, source.mac());
      target.run("ip address add 10.1.0.25/16 dev eth0");
      target.plug("source");
      Patience.until(
          "s3 has not reported it",
          () ->
              api.call("GET", "switches/s3", "").object("switch").objects("interfaces").stream()
                  .anyMatch(each -> each.text("name").equals(target.device())));
      api.awaitInstalled();

      traffic.assertIsolated(target.namespace(), "10.1.0.11");
      assertThat(port(source).text("quorate:switch")).isEqualTo("s2");
      ping.assertNoLoss();
    }
    s2.run("ovs-vsctl del-port " + source.host().device());
    awaitActive(source, s3);
    traffic.assertReaches(target.namespace(), "10.1.0.11");
  }

  @Test
  void aPortsNumberChangesOrPassesToANewPort() {
    Guest former = boot(red, "former", "10.1.0.26", s2);
    Guest usurper = boot(red, "usurper", "10.1.0.27", s2);
    String number = ofport(s2, former);
    s2.run(
        "ovs-vsctl set interface %s ofport_request=%s".formatted(usurper.host().device(), number));
    assertThat(ofport(s2, former)).isNotEqualTo(number);
    traffic.assertReaches(former.host().namespace(), "10.1.0.11");

    try (SteadyPing ping = traffic.steadyPing(usurper.host().namespace(), "10.1.0.11")) {
      // Not del-port: with that the userspace datapath itself may lose a tunnelled packet.
      s2.run("ovs-vsctl clear interface %s external_ids".formatted(former.host().device()));
      Patience.until("the port stays active", () -> !api.isActive(former.port()));
      api.call("DELETE", "ports/" + former.port(), "");
      api.awaitInstalled();
      ping.assertNoLoss();
    }
  }

  @Test
  void portsAreMadeThroughSeveralControllersWhichRestart() {
    Tenant busy = tenants.add("busy");
    List<String> given = new CopyOnWriteArrayList<>();
    AtomicBoolean done = new AtomicBoolean();
    ControlServer second = controllers.start("c2", false, ReservedPorts.take());
    ControlClient other = new ControlClient(second.endpoint());
    List<Thread> makers = new ArrayList<>();
    for (ControlClient client : List.of(api, other, api, other)) {
      makers.add(Thread.ofPlatform().daemon().start(() -> makePorts(client, busy, given, done)));
    }
    try {
      awaitMore(given);
      restart(() -> awaitMore(given));
      second.close();
      awaitMore(given);
      second = controllers.start("c2", false, portOf(other));
      awaitMore(given);
    } finally {
      done.set(true);
      Patience.until("a request hangs", () -> makers.stream().noneMatch(Thread::isAlive));
      second.close();
    }
    List<JsonObject> stored =
        api.call("GET", "ports?network_id=" + busy.network(), "").objects("ports");
    assertThat(given).doesNotHaveDuplicates();
    assertThat(stored)
        .map(ControlScenariosTest::address)
        .doesNotHaveDuplicates()
        .containsAll(given);
    awaitActive(red1, s1);
  }

  private static void awaitMore(List<String> given) {
    int before = given.size();
    Patience.until("no ports are made", () -> given.size() > before + 10);
  }

  private static void makePorts(
      ControlClient client, Tenant of, List<String> given, AtomicBoolean done) {
    while (!done.get()) {
      try {
        given.add(address(client.create("port", "\"network_id\": \"" + of.network() + "\"")));
      } catch (UncheckedIOException restarting) {
        // The port may have been made or not.
      }
      Wait.sleep(20);
    }
  }

  private static String address(JsonObject port) {
    return port.objects("fixed_ips").getFirst().text("ip_address");
  }

  @Test
  void twoTenantsWithOneCidrUseSnat() {
    try (DatagramSocket outside = LabTraffic.udp(lab.hub(), OUTSIDE.getPort());
        DatagramSocket reds = LabTraffic.udp(red1.host().namespace(), 5000);
        DatagramSocket blues = LabTraffic.udp(blue1.host().namespace(), 5000)) {
      traffic.assertReaches(red1.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
      traffic.assertReaches(blue1.host().namespace(), SwitchLab.OUTSIDE_ADDRESS);
      LabTraffic.send(reds, OUTSIDE, "red");
      LabTraffic.send(blues, OUTSIDE, "blue");
      List<Datagram> heard = List.of(await(outside), await(outside));
      heard.forEach(each -> LabTraffic.send(outside, each.sender(), each.text()));

      assertThat(heard)
          .map(each -> each.sender().getHostString())
          .doesNotHaveDuplicates()
          .allMatch(each -> each.startsWith("203.0.113."));
      assertThat(await(reds)).isEqualTo(new Datagram(OUTSIDE, "red"));
      assertThat(await(blues)).isEqualTo(new Datagram(OUTSIDE, "blue"));
    }
  }

  private static Datagram await(DatagramSocket socket) {
    return LabTraffic.receive(socket, Patience.LIMIT_MS).orElseThrow();
  }

  @Test
  void aFloatingAddressMovesUnderSteadyUdp() {
    List<Guest> guests =
        List.of(
            boot(red, "float1", "10.1.0.31", s2),
            boot(red, "float2", "10.1.0.32", s2),
            boot(red, "float3", "10.1.0.33", s3));
    String floating = tenants.addFloating(red, "203.0.113.31", guests.getFirst());
    InetSocketAddress target = new InetSocketAddress("203.0.113.31", 5000);
    try (DatagramSocket outside = LabTraffic.udp(lab.hub(), 7001)) {
      for (Guest guest : guests) {
        try (DatagramSocket inside = LabTraffic.udp(guest.host().namespace(), 5000)) {
          api.call(
              "PUT",
              "floatingips/" + floating,
              "{\"floatingip\": {\"port_id\": \"" + guest.port() + "\"}}");
          // The stream never pauses, so a tracked connection to the former port would never expire.
          Patience.until(
              "the stream does not reach " + guest.host().device(),
              () -> {
                LabTraffic.send(outside, target, "stream");
                return LabTraffic.receive(inside, 10).isPresent();
              });
          Patience.until(
              guest.host().device() + " does not answer from the floating address",
              () -> {
                LabTraffic.send(
                    inside, new InetSocketAddress(SwitchLab.OUTSIDE_ADDRESS, 7001), guest.port());
                return LabTraffic.receive(outside, 10)
                    .equals(Optional.of(new Datagram(target, guest.port())));
              });
        }
      }
    }
  }

  @Test
  void theStoreCompactsPastAWatch() {
    Guest missed = boot(red, "missed", "10.1.0.34", s1);
    LabControllers.StoreLink link = restart(() -> {});
    awaitActive(missed, s1);
    try (ControlServer switchless = controllers.start("c2", false, 0)) {
      switchless.ready().join();
      CompletableFuture<Boolean> watchEnded = link.cut();
      try {
        watchEnded.join();
        new ControlClient(switchless.endpoint()).call("DELETE", "ports/" + missed.port(), "");
        controllers.compact();
        assertThat(flows(s1)).contains(missed.mac());
      } finally {
        link.restore();
      }
      Patience.until("the deletion is missed", () -> !flows(s1).contains(missed.mac()));
    }
    awaitActive(red1, s1);
    assertThat(link.compactions).hasValue(1);
    assertThat(link.reads).hasValueBetween(2, 4);
  }

  @Test
  void aPacketWithDfFromOutsideExceedsTheNetworksMtu() {
    Guest guest = boot(red, "mtu", "10.1.0.35", s2);
    tenants.addFloating(red, "203.0.113.35", guest);
    traffic.assertReaches(lab.hub(), "203.0.113.35");

    assertThat(guest.host().run("ip link show eth0")).contains("mtu 1450");
    assertThat(traffic.output(lab.hub(), "ping -n -c1 -W300 -Mdo -s1422 203.0.113.35"))
        .contains(" 1 received");
    assertThat(traffic.output(lab.hub(), "ping -n -c1 -W300 -Mdo -s1472 203.0.113.35"))
        .contains("Frag needed and DF set (mtu = 1450)");
  }

  @Test
  void aVethIsDeletedAndCreatedAgain() {
    Guest guest = boot(red, "veth", "10.1.0.36", s2);
    Runnable replace =
        () -> {
          guest.host().wire(s2, guest.mac());
          guest.host().run("ip address add 10.1.0.36/16 dev eth0");
        };
    s2.run("ip link del " + guest.host().device());
    Patience.until("the port stays active", () -> !api.isActive(guest.port()));
    replace.run();
    traffic.assertReaches(guest.host().namespace(), "10.1.0.11");
    awaitActive(guest, s2);

    restart(() -> {
      s2.run("ip link del " + guest.host().device());
      replace.run();
    });
    traffic.assertReaches(guest.host().namespace(), "10.1.0.11");
  }
}
