package io.quorate.fabric.apps;

import static io.quorate.fabric.controller.TestNetwork.CAMPUS;
import static io.quorate.fabric.controller.TestNetwork.ROUTER;
import static io.quorate.fabric.controller.TestNetwork.campusWith;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.controller.Store;
import io.quorate.fabric.controller.TestNetwork;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pool has three addresses, of which a static host has the first. */
final class DhcpAppTest {

  private static final int SERVER = Ipv4Address.parse("10.0.1.1");
  private static final int FIRST = Ipv4Address.parse("10.0.1.101");
  private static final int SECOND = FIRST + 1;

  private TestNetwork net = new TestNetwork(CAMPUS);

  /** A client that has an address sends by unicast. */
  private Optional<Dhcp> send(Dhcp message) {
    boolean unicast = message.clientIp() != 0;
    byte[] frame =
        Udp.frame(
            unicast ? ROUTER : MacAddress.BROADCAST,
            message.clientMac(),
            message.clientIp(),
            unicast ? SERVER : -1,
            68,
            67,
            message.encode());
    return net.send("laptop", frame).isEmpty()
        ? Optional.empty()
        : Optional.of(Objects.requireNonNull(Dhcp.ofFrame(net.frameAt("laptop"))));
  }

  private Optional<Integer> offer(long mac) {
    return send(Dhcp.of(Dhcp.DISCOVER, 7, mac)).map(Dhcp::yourIp);
  }

  private static Dhcp request(long mac, int ip) {
    return Dhcp.of(Dhcp.REQUEST, 7, mac).with(Dhcp.REQUESTED_ADDRESS, ip);
  }

  private Dhcp lease(long mac) {
    return send(request(mac, offer(mac).orElseThrow()).with(Dhcp.SERVER_ID, SERVER)).orElseThrow();
  }

  private void restart(Path directory) {
    net = new TestNetwork(net.fabric, SwitchApps.shipped(), Store.onDisk(directory));
  }

  @Test
  void aLeaseHasItsParametersAndIsRoutedAtOnce() {
    Dhcp ack = lease(2);
    assertThat(List.of(ack.type(), ack.xid(), ack.yourIp())).containsExactly(Dhcp.ACK, 7, FIRST);
    assertThat(Stream.of(1, 3, 6, 51, 54, 58, 59).map(ack::option))
        .containsExactly(0xffffff00, SERVER, net.ip("b2"), 600, SERVER, 300, 525);
    assertThat(Ethernet.destination(net.frameAt("laptop"))).isEqualTo(2);
    net.cut.add("C");
    assertThat(net.send("c2", net.udp("c2", ROUTER, "10.0.1.101", 9))).contains("laptop");
    send(Dhcp.of(Dhcp.DISCOVER, 7, 2).withBroadcast(true));
    assertThat(Ethernet.destination(net.frameAt("laptop"))).isEqualTo(MacAddress.BROADCAST);
  }

  @Test
  void aFullPoolIsSilentUntilALeaseExpiresOrIsReleased() {
    lease(1);
    lease(2);
    assertThat(offer(3)).isEmpty();
    assertThat(offer(4)).isEmpty();
    assertThat(net.warnings)
        .containsExactly("app \"DHCP\": the pool of 10.0.1.1/24 has no free address");
    net.pass(300);
    assertThat(send(Dhcp.of(Dhcp.REQUEST, 8, 1).withClientIp(FIRST)).map(Dhcp::type))
        .contains(Dhcp.ACK);
    net.pass(300);
    assertThat(lease(3).yourIp()).isEqualTo(SECOND);
    send(Dhcp.of(Dhcp.RELEASE, 9, 4).withClientIp(FIRST));
    assertThat(offer(4)).isEmpty();
    send(Dhcp.of(Dhcp.RELEASE, 9, 1).withClientIp(FIRST));
    assertThat(offer(4)).contains(FIRST);
  }

  @Test
  void anOfferIsHeldUntilItExpiresOrTheClientChoosesAnotherServer() {
    assertThat(offer(1)).contains(FIRST);
    assertThat(offer(2)).contains(SECOND);
    assertThat(send(request(2, SECOND).with(Dhcp.SERVER_ID, SERVER + 1))).isEmpty();
    assertThat(offer(3)).contains(SECOND);
    net.pass(30);
    assertThat(offer(4)).contains(FIRST);
  }

  private static String poolWith(String keys) {
    return campusWith("vlan: 10, range", "vlan: 10, " + keys + ", range");
  }

  @Tag("long")
  @Test
  void anAddressThatTheFileGivesARoleIsNotLeased() {
    for (String text :
        List.of(
            campusWith("via: 10.0.2.12", "via: 10.0.1.101"),
            campusWith("dns: 10.0.2.12", "dns: 10.0.1.101"),
            campusWith("10.0.1.11/24", "10.0.1.11/24, gateway: 10.0.1.101"),
            poolWith("routes: {to: 10.7.0.0/16, via: 10.0.1.101}"),
            poolWith("reservations: {laptop: 10.0.1.101}"))) {
      net = new TestNetwork(text);
      assertThat(lease(7).yourIp()).isEqualTo(SECOND);
      assertThat(offer(8)).isEmpty();
    }
  }

  @Test
  void aServerBehindDnatMayGetItsAddressFromThePool() {
    net = new TestNetwork(campusWith("10.0.2.13:5353", "10.0.1.101:5353"));
    assertThat(lease(net.mac("laptop")).yourIp()).isEqualTo(FIRST);
    assertThat(net.send("b2", net.udp("b2", ROUTER, "10.0.2.100", 53))).contains("laptop");
  }

  @Test
  void aReservationHoldsOutsideTheRangeAndForAnyClientIdentifier() {
    net = new TestNetwork(poolWith("reservations: {laptop: 10.0.1.50}"));
    long laptop = net.mac("laptop");
    int reserved = net.ip("10.0.1.50");
    assertThat(send(request(laptop, FIRST)).map(Dhcp::type)).contains(Dhcp.NAK);
    assertThat(lease(laptop).yourIp()).isEqualTo(reserved);
    assertThat(send(Dhcp.of(Dhcp.REQUEST, 8, laptop).withClientIp(reserved)).map(Dhcp::type))
        .contains(Dhcp.ACK);
    Dhcp afterBoot = Dhcp.of(Dhcp.DISCOVER, 9, laptop).withBytes(Dhcp.CLIENT_ID, new byte[] {0, 1});
    assertThat(send(afterBoot).map(Dhcp::yourIp)).contains(reserved);
  }

  @Test
  void aNewReservationWaitsUntilTheHolderHasLeft() {
    lease(1);
    String text = poolWith("reservations: {\"00:00:00:00:00:02\": 10.0.1.101}");
    net.apply(net.controller.reconfigure(TestNetwork.parse(text), 0));
    assertThat(lease(2).yourIp()).isEqualTo(SECOND);
    assertThat(send(Dhcp.of(Dhcp.REQUEST, 8, 1).withClientIp(FIRST)).map(Dhcp::type))
        .contains(Dhcp.NAK);
    net.pass(600);
    assertThat(lease(2).yourIp()).isEqualTo(FIRST);
  }

  @Test
  void aPoolHandsOutMtuDomainAndRoutesWithTheDefaultRoute() {
    net =
        new TestNetwork(
            poolWith(
                "mtu: 1400, domain: lab.example, dns: 10.0.1.9,"
                    + " routes: {to: 172.16.128.0/17, via: 10.0.1.12}"));
    Dhcp ack = lease(1);
    assertThat(ack.bytes(Dhcp.MTU)).asHexString().isEqualTo("0578");
    assertThat(ack.bytes(Dhcp.DOMAIN)).asString().isEqualTo("lab.example");
    assertThat(ack.option(Dhcp.DNS)).isEqualTo(net.ip("10.0.1.9"));
    assertThat(ack.bytes(Dhcp.ROUTES)).asHexString().isEqualTo("11AC10800A00010C" + "000A000101");
  }

  @Test
  void aHostThatFloodsTheServerLeavesRoomForOthers() {
    byte[] junk = net.udp("a1", MacAddress.BROADCAST, "255.255.255.255", Dhcp.SERVER_PORT);
    IntStream.range(0, 2000).forEach(_ -> net.send("a1", junk));
    assertThat(offer(1)).contains(FIRST);
  }

  @Test
  void aDeclinedAddressRests() {
    lease(1);
    send(Dhcp.of(Dhcp.DECLINE, 7, 1).with(Dhcp.REQUESTED_ADDRESS, FIRST));
    assertThat(offer(1)).contains(SECOND);
    assertThat(offer(2)).isEmpty();
    net.pass(600);
    assertThat(offer(2)).contains(FIRST);
  }

  @Test
  void rebootingAndInformingClients() {
    lease(1);
    assertThat(send(request(1, FIRST)).map(Dhcp::type)).contains(Dhcp.ACK);
    assertThat(send(request(1, SECOND)).map(Dhcp::type)).contains(Dhcp.NAK);
    assertThat(send(request(2, SECOND))).isEmpty();
    assertThat(send(request(2, net.ip("10.9.9.9"))).map(Dhcp::type)).contains(Dhcp.NAK);
    assertThat(send(request(2, FIRST).with(Dhcp.SERVER_ID, SERVER)).map(Dhcp::type))
        .contains(Dhcp.NAK);
    Dhcp informed = send(Dhcp.of(Dhcp.INFORM, 7, 2).withClientIp(SERVER + 5)).orElseThrow();
    assertThat(
            List.of(
                informed.yourIp(), informed.option(Dhcp.LEASE_TIME), informed.option(Dhcp.ROUTER)))
        .containsExactly(0, 0, SERVER);
  }

  @Test
  void leasesAndTheirEndsSurviveARestart(@TempDir Path directory) {
    restart(directory);
    lease(1);
    lease(2);
    restart(directory);
    assertThat(offer(3)).isEmpty();
    assertThat(offer(2)).contains(SECOND);
    net.pass(600);
    assertThat(offer(3)).contains(FIRST);
  }

  @Test
  void aLeaseThatCannotBeSavedIsNotAcknowledged(@TempDir Path directory) throws IOException {
    restart(directory);
    Files.createDirectory(directory.resolve("DHCP.store.next"));
    assertThat(send(request(1, FIRST).with(Dhcp.SERVER_ID, SERVER))).isEmpty();
    assertThat(net.problems).singleElement().asString().contains("its store cannot be saved");
    assertThat(offer(2)).contains(FIRST);
  }

  @Test
  void aRequestedAddressReplacesAnEarlierOffer() {
    assertThat(offer(1)).contains(FIRST);
    Dhcp again = Dhcp.of(Dhcp.DISCOVER, 8, 1).with(Dhcp.REQUESTED_ADDRESS, SECOND);
    assertThat(send(again).map(Dhcp::yourIp)).contains(SECOND);
    assertThat(offer(2)).contains(FIRST);
  }

  @Test
  void optionsFollowTheClientsOrderButTheMaskPrecedesTheRouter() {
    send(Dhcp.of(Dhcp.DISCOVER, 7, 1).withBytes(55, new byte[] {6, (byte) 252, 3, 51, 1, 6}));
    byte[] frame = net.frameAt("laptop");
    byte[] message = Udp.payload(frame, Udp.at(frame));
    Stream<Integer> codes =
        Stream.iterate(240, at -> message[at] != -1, at -> at + 2 + message[at + 1])
            .map(at -> (int) message[at]);
    assertThat(codes).containsExactly(53, 6, 1, 3, 51, 54, 58, 59);
  }

  @Test
  void theClientIdentifierOutranksTheHardwareAddressAndIsReturned() {
    byte[] id = {0, 'p', 'c'};
    send(request(1, SECOND).with(Dhcp.SERVER_ID, SERVER).withBytes(Dhcp.CLIENT_ID, id));
    Dhcp offer = send(Dhcp.of(Dhcp.DISCOVER, 8, 2).withBytes(Dhcp.CLIENT_ID, id)).orElseThrow();
    assertThat(offer.yourIp()).isEqualTo(SECOND);
    assertThat(offer.bytes(Dhcp.CLIENT_ID)).isEqualTo(id);
    assertThat(offer(1)).contains(FIRST);
  }
}
