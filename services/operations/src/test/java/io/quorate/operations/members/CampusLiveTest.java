package io.quorate.operations.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.controller.SwitchStatus;
import io.quorate.ovs.host.DhcpClients;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.port.FrameHandler;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.run.TestNetwork;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.PortUnreachableException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The seven apps of fabrics/campus.yaml on Open vSwitch, with unmodified clients. */
@Live(
    openVSwitch = true,
    programs = {"udhcpc", "busybox", "dhclient", "arping", "ping", "traceroute", "curl"})
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CampusLiveTest {
  private static final String MORE_HOSTS =
      """
      hosts:
        - {host: desk, on: east, ip: 10.0.1.21/24, mac: "02:00:00:00:99:01"}
        - {host: lab, on: west, ip: 10.0.1.22/24}
        - {host: busy, on: west, ip: 10.0.1.23/24}
        - {host: isc, on: east, ip: 10.0.1.24/24, mac: "02:00:00:00:99:02"}
        - {host: isp, on: west, ip: 203.0.113.1/24, aliases: 198.51.100.7}
        - {host: twin, on: east, ip: 10.0.2.7/24, gateway: 10.0.2.1}
        - {host: visitor, on: west, ip: 10.0.1.25/24}
      """;
  private static final String MORE_OF_L3 =
      """
      routes:
              - {to: 198.51.100.0/24, via: 203.0.113.1}
              - {to: 198.51.100.0/24, via: 203.0.113.1, tenant: red}
            gateways:
              - {vlan: 99, address: 203.0.113.2/24, snat: yes}
              - {vlan: 99, address: 203.0.113.3/24, snat: yes, tenant: red}
              - {vlan: 40, address: 10.0.2.1/24, tenant: red}
      """;
  private static final String MORE_OF_POOL =
      "mtu: 1400, domain: campus.example, routes: {to: 172.16.0.0/12, via: 10.0.1.2},"
          + " reservations: {\"02:00:00:00:99:02\": 10.0.1.50}, ";
  private static final String CURL =
      "curl -q -sS --noproxy '*' -m 20 --retry 5 --retry-connrefused ";
  private String yaml;
  private TestNetwork network;
  private ControllerProcess controller;

  @BeforeAll
  void up(@TempDir Path pages) throws IOException {
    yaml =
        TestNetwork.campus()
            .replace("\nhosts:\n", "\n" + MORE_HOSTS)
            .replace(
                "access: {",
                """
                trunk: {"core:east": [10-19, 30-49], "east:west": [10-19, 30-49]}
                      access: {isp: 99, twin: 40, desk: 10, lab: 10, busy: 10, isc: 10, visitor: 30, \
                """)
            .replace("gateways:\n", MORE_OF_L3)
            .replace("{vlan: 10, server", "{vlan: 10, " + MORE_OF_POOL + "server")
            .replace(
                "- {protocol: tcp",
                """
                - {from: "203.0.113.2:80", to: "10.0.2.8:8080"}
                        - {protocol: udp, from: "10.0.9.9:53", to: "10.0.2.8:53"}
                        - {protocol: tcp\
                """);
    network = new TestNetwork(yaml, LinkMode.DIRECT);
    controller = new ControllerProcess(network.live);
    new LiveNetwork(network.live, _ -> {}).start();
    Files.writeString(pages.resolve("index.html"), "campus\n".repeat(10_000));
    network.live.startOn(
        "web", "httpd", List.of("busybox", "httpd", "-f", "-p", "8080", "-h", pages.toString()));
  }

  @AfterAll
  void down() {
    network.close();
  }

  @Test
  void udhcpcGetsRenewsAndReleasesALease(@TempDir Path directory) throws IOException {
    Path events = directory.resolve("events");
    Path script =
        script(directory, "$1", "$ip", "$mask", "$router $dns $lease $mtu $domain $staticroutes");
    network.on("busy", "ip address flush eth0");
    Process client =
        network.live.startOn(
            "busy", "udhcpc", List.of("udhcpc", "-f", "-i", "eth0", "-s", script.toString()));
    String address = awaitEvent(events, "bound");
    assertThat(read(events))
        .contains(
            address
                + " 24 10.0.1.1 10.0.2.7 3600 1400 campus.example 172.16.0.0/12 10.0.1.2 0.0.0.0/0 10.0.1.1");
    network.awaitPing("dns", address);
    network.on("busy", "kill -USR1 " + client.pid());
    assertThat(awaitEvent(events, "renew")).isEqualTo(address);
    assertThat(log("udhcpc")).contains("sending renew to").doesNotContain("broadcasting renew");
    assertThat(isLeased(address)).isTrue();
    network.on("busy", "kill -USR2 " + client.pid());
    Patience.until("the lease is not released", () -> !isLeased(address));
    client.destroy();
  }

  @Test
  void dhclientGetsRenewsAndReleasesALease(@TempDir Path directory) throws IOException {
    Path events = directory.resolve("events");
    Path script =
        script(
            directory,
            "$reason",
            "$new_ip_address",
            "$new_subnet_mask",
            "$new_routers $new_domain_name_servers");
    Files.writeString(directory.resolve("conf"), "supersede dhcp-renewal-time 2;\n");
    network.on("isc", "ip address flush eth0");
    String dhclient =
        "dhclient -d -sf %s -cf %2$s/conf -lf %2$s/leases -pf %2$s/pid eth0"
            .formatted(script, directory);
    network.live.startOn("isc", "dhclient", List.of(dhclient.split(" ", -1)));
    String address = awaitEvent(events, "BOUND");
    assertThat(address).as("its reservation").isEqualTo("10.0.1.50");
    assertThat(read(events)).contains(address + " 255.255.255.0 10.0.1.1 10.0.2.7");
    assertThat(awaitEvent(events, "RENEW")).isEqualTo(address);
    assertThat(log("dhclient")).contains("DHCPREQUEST for " + address + " on eth0 to 10.0.1.1");
    assertThat(isLeased(address)).isTrue();
    network.on("isc", dhclient + " -r");
    Patience.until("the lease is not released", () -> !isLeased(address));
  }

  /** Replaces a client's default script, which would rewrite the machine's resolv.conf. */
  private static Path script(Path directory, String event, String address, String mask, String rest)
      throws IOException {
    String text =
        """
        #!/bin/sh
        [ -n "%2$s" ] || exit 0
        ip address replace %2$s/%3$s dev eth0
        ip route replace default via 10.0.1.1
        echo %1$s %2$s %3$s %4$s >> %5$s/events
        """
            .formatted(event, address, mask, rest, directory);
    return Files.setPosixFilePermissions(
        Files.writeString(directory.resolve("script"), text),
        PosixFilePermissions.fromString("rwx------"));
  }

  /** Returns the address that the event carries. */
  private static String awaitEvent(Path events, String event) {
    Patience.until("no DHCP event " + event, () -> read(events).contains(event + " "));
    return read(events).split(event + " ", -1)[1].split(" ", -1)[0];
  }

  /** The router has an entry for each leased address. */
  private boolean isLeased(String address) {
    return network.flows("core").stream()
        .anyMatch(each -> each.contains("table=20") && each.contains(address));
  }

  @Test
  void arpingGetsAnAnswerForAGatewayAndForAHost() {
    assertThat(network.on("h1", "arping -f -w 300 -I eth0 10.0.1.1"))
        .containsIgnoringCase("[02:7b:00:00:00:01]");
    assertThat(network.on("h1", "arping -f -w 300 -I eth0 10.0.1.21"))
        .contains("[02:00:00:00:99:01]");
  }

  @Test
  void pingCrossesTheRouterWithFullSizeAndFragmentedPackets() {
    assertThat(network.on("h1", "ping -c1 -w300 10.0.1.1")).contains("from 10.0.1.1");
    assertThat(network.on("h1", "ping -c1 -w300 -Mdo -s1472 10.0.2.7")).contains("ttl=63");
    assertThat(network.on("h1", "ping -c1 -w300 -s4000 10.0.2.7")).contains("4008 bytes from");
  }

  @Test
  void theIncomingGatewayReportsUnreachableDestinations() {
    assertThat(network.attempt("dns", "ping -n -c1 -W300 10.7.7.7").output())
        .contains("From 10.0.2.1", "Net Unreachable");
    assertThat(network.attempt("h1", "ping -n -c1 -W300 10.0.2.99").output())
        .contains("From 10.0.1.1", "Host Unreachable");
  }

  @Test
  void theRouterFindsASilentHostByArpAndFollowsItsAnnouncement() {
    network.on("dns", "ip address add 10.0.2.77/24 dev eth0");
    network.awaitPing("h1", "10.0.2.77");
    network.on("dns", "ip address delete 10.0.2.77/24 dev eth0");
    network.on("web", "ip address add 10.0.2.77/24 dev eth0; arping -U -c1 -I eth0 10.0.2.77");
    String moved = MacAddress.format(mac("web"));
    Patience.until(
        "the route stays",
        () ->
            network.flows("east").stream()
                .anyMatch(each -> each.matches(".*10.0.2.77 .*" + moved + ".*")));
    network.awaitPing("h1", "10.0.2.77");
  }

  @Test
  void tenantsWithTheSameAddressReachTheOutsideWhichReachesOnlyAForwardedPort() {
    for (String inside : List.of("dns", "twin", "h1")) {
      network.awaitPing(inside, "198.51.100.7");
    }
    assertThat(network.on("isp", "ip neigh")).contains("203.0.113.2 ", "203.0.113.3 ");
    assertThat(network.on("twin", "traceroute -n -q1 -N1 -m3 -w20,0,0 198.51.100.7"))
        .containsPattern("1 +10.0.2.1 .*\n +2 +198.51.100.7 ");
    assertThat(network.on("isp", CURL + "http://203.0.113.2/")).hasSize(70_000);
    network.on("isp", "ip route add 10.0.0.0/16 via 203.0.113.2");
    assertThat(network.attempt("isp", "ping -c1 -W0.3 10.0.1.11").exit()).isOne();
    assertThat(network.attempt("twin", "ping -c1 -W0.3 10.0.2.8").exit()).isOne();
  }

  @Test
  void aClosedUdpPortBehindDnatRefusesItsClient() {
    assertThatThrownBy(() ->
            NetworkNamespace.callIn(
                network.live.hostNamespace("h1"),
                () -> {
                  try (DatagramSocket socket = new DatagramSocket()) {
                    socket.setSoTimeout(Patience.LIMIT_MS);
                    socket.connect(InetAddress.ofLiteral("10.0.9.9"), 53);
                    socket.send(new DatagramPacket(new byte[1], 1));
                    socket.receive(new DatagramPacket(new byte[1], 1));
                    return true;
                  } catch (IOException e) {
                    throw new UncheckedIOException(e);
                  }
                }))
        .hasRootCauseInstanceOf(PortUnreachableException.class);
  }

  @Test
  void tracerouteShowsTheGatewayAndThenTheHost() {
    assertThat(network.on("h1", "traceroute -n -q1 -N1 -m3 -w20,0,0 10.0.2.7"))
        .containsPattern("1 +10.0.1.1 .*\n +2 +10.0.2.7 ");
  }

  @Test
  void curlReachesAWebServerThroughDnat() {
    assertThat(network.on("h1", CURL + "http://10.0.9.9/")).isEqualTo("campus\n".repeat(10_000));
    Patience.until(
        "east keeps the closed connection",
        () ->
            network.flows("east").stream()
                .noneMatch(each -> each.matches(".*table=14, idle.*tcp,.*")));
  }

  @Test
  void twoVlansDoNotHearEachOtherEvenInOneSubnet() {
    network.on("g1", "ip address add 10.0.1.26/24 dev eth0");
    try (RawPort staff =
        NetworkNamespace.callIn(
            network.live.hostNamespace("h1"),
            () -> RawPorts.open(PortKind.FFM, "eth0", PortOptions.defaults()))) {
      network.awaitPing("visitor", "10.0.1.26");
      network.on(
          "visitor", "ip neigh replace 10.0.1.11 dev eth0 lladdr " + MacAddress.format(mac("h1")));
      assertThat(network.attempt("visitor", "ping -c1 -W0.3 10.0.1.11").exit()).isOne();
      // A later frame over the same links shows that the earlier ones are not merely late.
      network.awaitPing("h3", "10.0.1.11");
      Set<Long> senders = new HashSet<>();
      Patience.until(
          "h1 does not hear h3",
          () -> {
            staff.receive(
                0,
                (memory, at, length, _) ->
                    senders.add(Ethernet.source(FrameHandler.copy(memory, at, length))));
            return senders.contains(mac("h3"));
          });
      assertThat(senders).doesNotContain(mac("visitor"), mac("g1"));
    }
  }

  @Test
  void aHostMovesToAnotherSwitchAndItsEntriesGoWithItsPort() {
    String moved = "02:00:00:00:99:01";
    network.awaitPing("h1", "10.0.1.21");
    network.on("desk", "ip address flush eth0");
    network.on(
        "lab",
        "ip address flush eth0; ip link set eth0 address "
            + moved
            + "; ip address add 10.0.1.21/24 dev eth0");
    network.awaitPing("lab", "10.0.1.11");
    network.awaitPing("h1", "10.0.1.21");
    assertThat(learned("west")).anyMatch(each -> each.contains(moved));
    network.on("lab", "ip link set eth0 down");
    Patience.until(
        "west keeps the address",
        () -> learned("west").stream().noneMatch(each -> each.contains(moved)));
  }

  @Test
  void forwardingGoesOnWhileTheChannelIsCut() {
    network.awaitPing("h3", "10.0.2.7");
    cut(true);
    try {
      Patience.until(
          "still connected", () -> controller.status().stream().noneMatch(SwitchStatus::connected));
      network.on("h3", "ip neigh flush all");
      network.awaitPing("h3", "10.0.1.11");
      network.awaitPing("h3", "10.0.2.7");
      assertThat(network.on("h3", CURL + "http://10.0.9.9/")).startsWith("campus");
      assertThat(network.attempt("h3", "ping -n -c1 -W0.3 -t1 10.0.2.7").output())
          .doesNotContain("exceeded");
    } finally {
      cut(false);
      controller.awaitSynced();
    }
    assertThat(network.attempt("h3", "ping -n -c1 -W300 -t1 10.0.2.7").output())
        .contains("Time to live exceeded");
  }

  private void cut(boolean on) {
    network
        .live
        .fabric()
        .switches()
        .forEach(each -> controller.inject(new Fault.ControllerCut(each.name()), on));
  }

  @Test
  void aRestartedControllerKeepsLeasesAndLearnedEntries() {
    network.awaitPing("h2", "10.0.2.7");
    String leased =
        DhcpClients.address(network.live, network.live.fabric().host("h2")).orElseThrow();
    List<String> before = learned("east");
    network.process(ControllerProcess.NAME).end(false);
    controller.start();
    controller.awaitSynced();
    assertThat(controller.status()).extracting(SwitchStatus::changes).containsOnly(0L);
    assertThat(isLeased(leased)).isTrue();
    assertThat(learned("east")).isNotEmpty().containsAll(before);
    assertThat(log("controller")).doesNotContain("Exception");
  }

  @Test
  void aReloadSendsOnlyDifferencesAndABrokenOneNothing() {
    String rule = "- {protocol: tcp, from: \"10.0.9.9:81\", to: \"10.0.2.8:8080\"}";
    String changed = yaml.replace("forward:\n", "forward:\n        " + rule + "\n");
    assertThat(reload(changed)).hasSize(3).allMatch(each -> each.matches("\\w+: [1-9] changes?"));
    assertThat(network.on("h1", CURL + "http://10.0.9.9:81/")).startsWith("campus");
    assertThatThrownBy(() -> reload(yaml.replace("lease: 1h", "lase: 1h")))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("lase");
    assertThatThrownBy(() -> reload(yaml + "mtu: 9000\n"))
        .hasMessageContaining("the MTU of a running fabric cannot change");
    assertThat(reload(changed)).allMatch(each -> each.endsWith("unchanged"));
  }

  private List<String> reload(String text) {
    return LiveReload.apply(LiveFabric.open(network.live.runDirectory()), TestNetwork.parse(text));
  }

  private List<String> learned(String switchName) {
    return network.flows(switchName).stream()
        .filter(each -> each.matches(".*table=16, \\w+_timeout.*"))
        .toList();
  }

  private long mac(String host) {
    return network.live.fabric().host(host).mac();
  }

  private String log(String process) {
    return read(RunFile.LOGS.in(network.live.runDirectory()).resolve(process + ".log"));
  }

  private static String read(Path file) {
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
