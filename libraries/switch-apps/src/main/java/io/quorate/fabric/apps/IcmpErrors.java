package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.stream.Stream;

/** Adds the router's ICMP errors to one reaction, within the rules of RFC 1812 4.3.2. */
final class IcmpErrors {

  /** A timer that runs for a second from the first error. */
  private static final String WINDOW = "error-window";

  /** A timer whose value counts the errors of that second. */
  private static final String COUNT = "error-count";

  private static final Duration SECOND = Duration.ofSeconds(1);

  private final FabricView now;
  private final L3App.Config config;
  private final Reaction reaction;
  private int sent;

  IcmpErrors(FabricView now, L3App.Config config, Reaction reaction) {
    this.now = now;
    this.config = config;
    this.reaction = reaction;
    this.sent =
        now.timers().containsKey(WINDOW)
            ? Integer.parseInt(now.timers().getOrDefault(COUNT, "0"))
            : 0;
  }

  /** Answers a packet for the router itself, which listens on no port. */
  void refuse(Packet packet) {
    byte[] frame = packet.frame();
    int protocol = Ipv4.protocol(frame, Ipv4.at(frame));
    if (protocol != Ipv4.PROTOCOL_ICMP) {
      int code = packet.destinationPort().isPresent() ? Icmp.CODE_PORT : Icmp.CODE_PROTOCOL;
      send(packet, Icmp.DESTINATION_UNREACHABLE, code);
    }
  }

  /** Sends an error from the gateway on which the IPv4 packet arrived (RFC 1812 4.3.2.4). */
  void send(Packet packet, int type, int code) {
    config.routerOf(packet).ifPresent(router -> send(router, packet, type, code));
  }

  private void send(Router router, Packet packet, int type, int code) {
    byte[] frame = packet.frame();
    int ip = Ipv4.at(frame);
    int icmp = Icmp.at(frame, ip);
    boolean isError = icmp >= 0 && Icmp.isError(Icmp.type(frame, icmp));
    if (isError || Ipv4.isLaterFragment(frame, ip) || sent >= config.errorsPerSecond()) {
      return;
    }
    if (sent++ == 0) {
      reaction.startTimer(WINDOW, "", SECOND);
    }
    reaction.startTimer(COUNT, Integer.toString(sent), SECOND);
    L3App.Gateway source =
        Stream.concat(
                packet.sourceIp().flatMap(router::gatewayOf).stream(), router.gateways().stream())
            .filter(gateway -> gateway.vlan() == packet.vlan())
            .findFirst()
            .orElseThrow();
    byte[] error = Icmp.routerError(frame, ip, source.address().ip().bits(), type, code);
    if (Relays.isSource(packet.sourceMac())
        || DnatApp.rulesOf(now, router).stream().anyMatch(rule -> rule.leadsTo(packet))) {
      route(packet, error);
    } else {
      reaction.reply(packet, error);
    }
  }

  /** Only the tables can find the sender of a relayed packet, or undo a translation. */
  private void route(Packet packet, byte[] error) {
    Ethernet.putHeader(error, FabricView.MAC.bits(), Relays.source(0).bits(), Ethernet.TYPE_IPV4);
    byte[] tagged = Ethernet.pushTag(error, Ethernet.TYPE_VLAN, packet.vlan());
    reaction.resubmit(new Packet(packet.port(), tagged, packet.timeNs()));
  }
}
