package io.quorate.sim.network;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.packet.Arp;
import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.sim.HostNode;
import io.quorate.sim.IpConfig;
import io.quorate.sim.Simulator;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A host's DHCP client (RFC 2131, 4.4): it gets a lease, renews it by unicast at T1 and by
 * broadcast at T2, and gives the address up when the lease ends. It retransmits every second,
 * sooner than the RFC suggests, because a simulated run lasts seconds.
 */
public final class DhcpClient implements HostNode.PacketHandler {

  private static final long SECOND_NS = 1_000_000_000;
  private static final int REQUESTS_MAX = 4;

  private enum State {
    SELECTING,
    REQUESTING,
    BOUND,
    RENEWING
  }

  private final Simulator simulator;
  private final HostNode host;
  private State state = State.SELECTING;
  private int transaction;
  private int offered;
  private int server;
  private int attempts;
  private long requestedNs;
  private long rebindNs;
  private long expiryNs;

  /** Counts the timers that were set; only the latest fires. */
  private long timers;

  public DhcpClient(Simulator simulator, SeededRandom random, HostNode host) {
    this.simulator = simulator;
    this.host = host;
    this.transaction = random.split("dhcp/" + host.name()).nextInt();
  }

  public void start() {
    host.configure(IpConfig.NONE);
    transaction++;
    enter(State.SELECTING);
  }

  private void enter(State next) {
    state = next;
    attempts = 0;
    requestedNs = simulator.nowNs();
    act();
  }

  private void act() {
    setTimer(simulator.nowNs() + SECOND_NS);
    switch (state) {
      case SELECTING -> broadcast(message(Dhcp.DISCOVER));
      case REQUESTING -> request();
      case BOUND -> {
        transaction++;
        enter(State.RENEWING);
      }
      case RENEWING -> renew();
    }
  }

  private void request() {
    if (attempts++ == REQUESTS_MAX) {
      start();
    } else {
      broadcast(
          message(Dhcp.REQUEST).with(Dhcp.REQUESTED_ADDRESS, offered).with(Dhcp.SERVER_ID, server));
    }
  }

  private void renew() {
    long nowNs = simulator.nowNs();
    setTimer(Math.min(nowNs + SECOND_NS, expiryNs));
    Dhcp request = message(Dhcp.REQUEST).withClientIp(host.ipv4());
    if (nowNs >= expiryNs) {
      start();
    } else if (nowNs >= rebindNs) {
      broadcast(request);
    } else {
      host.send(Dhcp.CLIENT_PORT, server, Dhcp.SERVER_PORT, request.encode());
    }
  }

  @Override
  public boolean handle(byte[] frame, int ip) {
    int udp = Udp.at(frame, ip);
    if (udp < 0 || Udp.destinationPort(frame, udp) != Dhcp.CLIENT_PORT) {
      return false;
    }
    Dhcp reply = Udp.isIntact(frame, ip, udp) ? Dhcp.decode(Udp.payload(frame, udp)) : null;
    if (reply != null && reply.xid() == transaction && reply.clientMac() == host.mac()) {
      receive(reply);
    }
    return reply != null;
  }

  private void receive(Dhcp reply) {
    boolean requested = state == State.REQUESTING || state == State.RENEWING;
    if (state == State.SELECTING && reply.type() == Dhcp.OFFER) {
      offered = reply.yourIp();
      server = reply.option(Dhcp.SERVER_ID);
      enter(State.REQUESTING);
    } else if (requested && reply.type() == Dhcp.ACK) {
      bind(reply);
    } else if (requested && reply.type() == Dhcp.NAK) {
      start();
    }
  }

  private void bind(Dhcp ack) {
    long leaseNs = timeNs(ack, Dhcp.LEASE_TIME, SECOND_NS);
    state = State.BOUND;
    server = ack.option(Dhcp.SERVER_ID);
    expiryNs = requestedNs + leaseNs;
    rebindNs = requestedNs + timeNs(ack, Dhcp.REBINDING_TIME, leaseNs / 8 * 7);
    setTimer(requestedNs + timeNs(ack, Dhcp.RENEWAL_TIME, leaseNs / 2));
    boolean isNew = host.ipv4() != ack.yourIp();
    host.configure(
        new IpConfig(
            ack.yourIp(),
            Integer.bitCount(ack.option(Dhcp.SUBNET_MASK)),
            ack.option(Dhcp.ROUTER),
            routes(ack)));
    if (isNew) {
      host.transmit(Arp.request(host.mac(), host.ipv4(), host.ipv4()));
    }
  }

  /** RFC 3442: each is a prefix length, the bytes that it covers, and a router. */
  private static List<IpConfig.Route> routes(Dhcp ack) {
    List<IpConfig.Route> routes = new ArrayList<>();
    ByteBuffer bytes = ByteBuffer.wrap(ack.bytes(Dhcp.ROUTES));
    while (bytes.hasRemaining()) {
      int length = Byte.toUnsignedInt(bytes.get());
      int via = bytes.position() + Math.ceilDiv(length, Byte.SIZE);
      if (length > Integer.SIZE || via + Integer.BYTES > bytes.limit()) {
        return List.of();
      }
      int network = bytes.getInt(bytes.position()) & Ipv4Address.prefixMask(length);
      routes.add(new IpConfig.Route(network, length, bytes.position(via).getInt()));
    }
    return routes;
  }

  private static long timeNs(Dhcp ack, int option, long fallbackNs) {
    long seconds = Integer.toUnsignedLong(ack.option(option));
    return seconds == 0 ? fallbackNs : seconds * SECOND_NS;
  }

  private Dhcp message(int type) {
    return Dhcp.of(type, transaction, host.mac());
  }

  private void broadcast(Dhcp message) {
    host.transmit(
        Udp.frame(
            MacAddress.BROADCAST,
            host.mac(),
            host.ipv4(),
            -1,
            Dhcp.CLIENT_PORT,
            Dhcp.SERVER_PORT,
            message.encode()));
  }

  private void setTimer(long atNs) {
    long timer = ++timers;
    simulator.at(
        Math.max(atNs, simulator.nowNs()),
        () -> {
          if (timer == timers) {
            act();
          }
        });
  }
}
