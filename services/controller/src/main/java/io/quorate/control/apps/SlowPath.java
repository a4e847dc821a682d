package io.quorate.control.apps;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import io.quorate.fabric.switchapp.SwitchView;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/** What a router does in the controller with one packet, in one of its networks. */
@SuppressWarnings("JdkObsolete") // Apps are given a SortedMap.
final class SlowPath {

  /** For so long a packet waits for its next hop, and the router does not repeat a request. */
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  private static final int MTU_MIN = 68;

  private final Packet packet;
  private final byte[] frame;
  private final int ip;
  private final SwitchView now;
  private final LogicalRouter router;
  private final SlowPathStage.Request request;
  private final int network;
  private final Reaction reaction;

  SlowPath(
      Packet packet,
      SwitchView now,
      LogicalRouter router,
      SlowPathStage.Request request,
      Reaction reaction) {
    this.packet = packet;
    this.frame = packet.frame();
    this.ip = Ipv4.at(frame);
    this.now = now;
    this.router = router;
    this.request = request;
    this.network = request.network();
    this.reaction = reaction;
  }

  void handle() {
    Ip address = request.address();
    if (request.kind() == Pass.RESOLVED) {
      release();
    } else if (ip >= 0) {
      switch (request.kind()) {
        case TIME_EXCEEDED -> refuse(Icmp.TIME_EXCEEDED, 0);
        case NO_ROUTE -> refuse(Icmp.DESTINATION_UNREACHABLE, Icmp.CODE_NETWORK);
        case NO_LISTENER -> refuseAsHost();
        case FRAGMENT -> fragment(request.mtu());
        case TRANSLATE_IN -> translate(true, address);
        case TRANSLATE_OUT -> translate(false, address);
        case RESOLVE -> resolve(address, HexFormat.of().formatHex(frame));
        case REFRESH -> resolve(address, "");
        case FLUSH -> flush();
        default -> throw new AssertionError(request + " is no request");
      }
    }
  }

  private void send(byte[] result) {
    reaction.resubmit(SlowPathStage.into(network, false, packet, result));
  }

  /** The router's address in this network that is nearest to another. */
  private LogicalRouter.Leg legFor(Ip other) {
    List<LogicalRouter.Leg> legs = router.legsIn(network);
    return legs.stream()
        .filter(leg -> leg.subnet().contains(other))
        .findFirst()
        .orElse(legs.getFirst());
  }

  private int ownAddress() {
    return legFor(new Ip(Ipv4.source(frame, ip))).ip().bits();
  }

  /** RFC 1812 4.3.2.7. */
  private boolean mayRefuse() {
    int icmp = Icmp.at(frame, ip);
    return !(icmp >= 0 && Icmp.isError(Icmp.type(frame, icmp)))
        && !Ipv4.isLaterFragment(frame, ip)
        && Ipv4.source(frame, ip) != 0;
  }

  private void refuse(int type, int code) {
    if (mayRefuse()) {
      send(Icmp.routerError(frame, ip, ownAddress(), type, code));
    }
  }

  private void refuseAsHost() {
    if (mayRefuse() && Ipv4.protocol(frame, ip) != Ipv4.PROTOCOL_ICMP) {
      int code = packet.destinationPort().isPresent() ? Icmp.CODE_PORT : Icmp.CODE_PROTOCOL;
      send(
          Icmp.routerError(
              frame, ip, Ipv4.destination(frame, ip), Icmp.DESTINATION_UNREACHABLE, code));
    }
  }

  /** The fragments enter the router again. */
  private void fragment(int mtu) {
    if (mtu < MTU_MIN) {
      return;
    }
    if (Ipv4.allowsFragments(frame, ip) || Ipv4.totalBytes(frame, ip) <= mtu) {
      Ipv4.fragments(frame, ip, mtu).forEach(this::send);
    } else if (mayRefuse()) {
      send(Icmp.fragmentationNeeded(frame, ip, ownAddress(), mtu));
    }
  }

  /** Translates the address of a later fragment, or else the quote of an ICMP error. */
  private void translate(boolean inbound, Ip address) {
    int icmp = Icmp.at(frame, ip);
    if (!Ipv4.isLaterFragment(frame, ip)) {
      if (icmp < 0 || !Icmp.translateQuote(frame, ip, icmp, inbound, address.bits())) {
        return;
      }
    } else if (inbound) {
      Ipv4.setDestination(frame, ip, address.bits());
    } else {
      Ipv4.setSource(frame, ip, address.bits());
    }
    reaction.resubmit(SlowPathStage.into(network, true, packet, frame));
  }

  private String waitingFor(Ip neighbour) {
    return now.name() + " " + router.id() + " " + network + " " + neighbour;
  }

  /** The first packet for a neighbour waits in a timer. */
  private void resolve(Ip neighbour, String waiting) {
    if (!now.timers().containsKey(waitingFor(neighbour))) {
      LogicalRouter.Leg leg = legFor(neighbour);
      reaction.startTimer(waitingFor(neighbour), waiting, PATIENCE);
      send(Arp.request(leg.mac().bits(), leg.ip().bits(), neighbour.bits()));
    }
  }

  private void release() {
    int arp = Arp.at(frame);
    if (arp < 0 || MacAddress.isGroup(Arp.senderMac(frame, arp))) {
      return;
    }
    String key = waitingFor(new Ip(Arp.senderIp(frame, arp)));
    byte[] waiting = HexFormat.of().parseHex(now.timers().getOrDefault(key, ""));
    if (waiting.length > 0) {
      Ethernet.setDestination(waiting, Arp.senderMac(frame, arp));
      reaction.cancelTimer(key);
      send(waiting);
    }
  }

  /** Packets that were on their way must not end the connections that follow the flush. */
  private void flush() {
    String key = "flush " + now.name() + " " + router.id();
    if (!now.timers().containsKey(key)) {
      reaction.startTimer(key, "", PATIENCE).flushZone(router.zone(now));
    }
  }
}
