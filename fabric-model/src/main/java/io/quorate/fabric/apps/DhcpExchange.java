package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.Optional;

/** The server's answer to one DHCP message, by RFC 2131 4.3. */
final class DhcpExchange {

  private static final int BROADCAST_IP = -1;
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private final Reaction reaction = new Reaction();
  private final Packet packet;
  private final Dhcp request;
  private final FabricView now;
  private final DhcpApp.Config config;
  private final DhcpApp.Pool pool;
  private final LeaseTable leases;

  DhcpExchange(
      Packet packet, Dhcp request, FabricView now, DhcpApp.Config config, DhcpApp.Pool pool) {
    this.packet = packet;
    this.request = request;
    this.now = now;
    this.config = config;
    this.pool = pool;
    this.leases = new LeaseTable(now, config, pool, request, reaction);
  }

  Reaction reaction() {
    int server = request.option(Dhcp.SERVER_ID);
    if (server != 0 && server != pool.server().ip().bits()) {
      leases.withdrawOffer();
      return reaction;
    }
    Ip requested = new Ip(request.option(Dhcp.REQUESTED_ADDRESS));
    Ip current = new Ip(request.clientIp());
    switch (request.type()) {
      case Dhcp.DISCOVER -> leases.choose(requested).ifPresentOrElse(this::offer, this::warnFull);
      case Dhcp.REQUEST -> onRequest(current.bits() == 0 ? requested : current, server != 0);
      case Dhcp.DECLINE -> leases.decline(requested);
      case Dhcp.RELEASE -> leases.release(current);
      case Dhcp.INFORM -> {
        if (pool.server().hasHost(current)) {
          send(withParameters(reply(Dhcp.ACK)));
        }
      }
      default -> {}
    }
    return reaction;
  }

  private void offer(Ip ip) {
    leases.offer(ip);
    send(withLease(reply(Dhcp.OFFER), ip));
  }

  private void warnFull() {
    String key = "full " + pool.vlan();
    if (!now.timers().containsKey(key)) {
      reaction
          .startTimer(key, "", WARNING_INTERVAL)
          .warn("the pool of " + pool.server() + " has no free address");
    }
  }

  /** RFC 2131 4.3.2. An unknown client on the right subnet may belong to another server. */
  private void onRequest(Ip ip, boolean selecting) {
    boolean renewing = request.clientIp() != 0 && leases.manages(ip);
    Optional<Ip> recorded = leases.reserved().or(leases::recorded);
    if ((selecting || renewing || recorded.equals(Optional.of(ip))) && leases.isAvailable(ip)) {
      leases.lease(ip, config.lease());
      send(withLease(reply(Dhcp.ACK), ip));
    } else if (selecting || renewing || recorded.isPresent() || !pool.server().contains(ip)) {
      send(reply(Dhcp.NAK));
    }
  }

  /** RFC 2131 table 3; RFC 6842 adds the client identifier. */
  private Dhcp reply(int type) {
    return Dhcp.of(type, request.xid(), request.clientMac())
        .withBroadcast(request.broadcast())
        .withClientIp(type == Dhcp.ACK ? request.clientIp() : 0)
        .with(Dhcp.SERVER_ID, pool.server().ip().bits())
        .withBytes(Dhcp.CLIENT_ID, request.bytes(Dhcp.CLIENT_ID));
  }

  /** T1 and T2 are the defaults of RFC 2131 4.4.5. */
  private Dhcp withLease(Dhcp reply, Ip ip) {
    int seconds = Math.toIntExact(config.lease().toSeconds());
    return withParameters(reply)
        .withYourIp(ip.bits())
        .with(Dhcp.LEASE_TIME, seconds)
        .with(Dhcp.RENEWAL_TIME, seconds / 2)
        .with(Dhcp.REBINDING_TIME, seconds * 7 / 8);
  }

  private Dhcp withParameters(Dhcp reply) {
    return DhcpOptions.addTo(reply, now, config, pool);
  }

  /** RFC 2131 4.1 says which replies are broadcast. */
  private void send(Dhcp reply) {
    boolean configured = request.clientIp() != 0;
    boolean broadcast = reply.type() == Dhcp.NAK || (request.broadcast() && !configured);
    int unicast = configured ? request.clientIp() : reply.yourIp();
    reaction.reply(
        packet,
        Udp.frame(
            broadcast ? MacAddress.BROADCAST : request.clientMac(),
            FabricView.MAC.bits(),
            pool.server().ip().bits(),
            broadcast ? BROADCAST_IP : unicast,
            Dhcp.SERVER_PORT,
            Dhcp.CLIENT_PORT,
            reply.orderedFor(request).encode()));
  }
}
