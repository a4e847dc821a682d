package io.quorate.control.apps;

import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Icmp;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Tcp;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Mac;
import io.quorate.fabric.switchapp.Prefix;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** A host at a port, or in the physical network. It answers ARP and keeps what it receives. */
final class Machine {

  final String id;
  final Mac mac;
  final Prefix address;

  /** The VLAN of a host in the physical network, or 0. */
  int vlan;

  String switchName = "";
  int ofport;
  final List<Ip> furtherIps = new ArrayList<>();
  final List<byte[]> received = new ArrayList<>();
  private final Cloud cloud;

  Machine(Cloud cloud, String id, Mac mac, Prefix address) {
    this.cloud = cloud;
    this.id = id;
    this.mac = mac;
    this.address = address;
  }

  String ip() {
    return address.ip().toString();
  }

  void receive(byte[] frame) {
    received.add(frame);
    int arp = Arp.at(frame);
    if (arp >= 0 && Arp.operation(frame, arp) == Arp.REQUEST) {
      Ip target = new Ip(Arp.targetIp(frame, arp));
      if (target.equals(address.ip()) || furtherIps.contains(target)) {
        cloud.emit(
            this,
            Arp.reply(
                mac.bits(), target.bits(), Arp.senderMac(frame, arp), Arp.senderIp(frame, arp)));
      }
    }
  }

  /** The Ethernet addresses in all answers. */
  List<Mac> resolve(String ip) {
    cloud.send(this, Arp.request(mac.bits(), address.ip().bits(), Ip.parse(ip).bits()));
    return received.stream()
        .filter(frame -> Arp.at(frame) >= 0 && Arp.operation(frame, Arp.at(frame)) == Arp.REPLY)
        .map(frame -> new Mac(Arp.senderMac(frame, Arp.at(frame))))
        .toList();
  }

  /**
   * Sends by the first address of its subnet what is not for a neighbour; see {@link Cloud#send}.
   */
  List<String> route(byte[] frame) {
    Ip to = new Ip(Ipv4.destination(frame, Ipv4.at(frame)));
    Ip hop = address.contains(to) ? to : new Ip(address.subnet().ip().bits() + 1);
    List<Mac> answers = resolve(hop.toString());
    if (answers.isEmpty()) {
      return List.of();
    }
    Ethernet.setDestination(frame, answers.getFirst().bits());
    return cloud.send(this, frame);
  }

  byte[] datagram(String to, int fromPort, int toPort, int packetBytes) {
    byte[] payload = new byte[packetBytes - Ipv4.HEADER_BYTES - Udp.BYTES];
    new Random(packetBytes).nextBytes(payload);
    return Udp.frame(
        0, mac.bits(), address.ip().bits(), Ip.parse(to).bits(), fromPort, toPort, payload);
  }

  List<String> udp(String to, int fromPort, int toPort) {
    return route(datagram(to, fromPort, toPort, 100));
  }

  List<String> syn(String to, int toPort) {
    return route(Tcp.syn(mac.bits(), address.ip().bits(), Ip.parse(to).bits(), 40_000, toPort, 1));
  }

  List<String> ping(String to) {
    return route(
        Icmp.echoRequest(
            0, mac.bits(), address.ip().bits(), Ip.parse(to).bits(), 7, 1, new byte[32]));
  }

  /** The last IP packet that it has received. */
  byte[] last() {
    return received.stream().filter(frame -> Ipv4.at(frame) >= 0).toList().getLast().clone();
  }

  /** Answers the last datagram, ping or SYN. */
  List<String> answer() {
    byte[] frame = last();
    int ip = Ipv4.at(frame);
    int udp = Udp.at(frame);
    if (udp >= 0) {
      String to = new Ip(Ipv4.source(frame, ip)).toString();
      return udp(to, Udp.destinationPort(frame, udp), Udp.sourcePort(frame, udp));
    }
    return route(
        Tcp.at(frame) >= 0
            ? Tcp.answerToSyn(frame, ip, Tcp.at(frame), mac.bits(), true)
            : Icmp.echoReply(frame, ip, Icmp.at(frame)));
  }
}
