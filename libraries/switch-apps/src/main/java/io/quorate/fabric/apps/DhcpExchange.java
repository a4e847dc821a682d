package io.quorate.fabric.apps;

import io.quorate.fabric.packet.Dhcp;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Packet;
import io.quorate.fabric.switchapp.Reaction;
import java.time.Duration;
import java.util.Optional;

/** The server's answer to one DHCP message, by RFC 2131 4.3. */
final class DhcpExchange {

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

  private Dhcp reply(int type) {
    return request.reply(type, pool.server().ip().bits());
  }

  private Dhcp withLease(Dhcp reply, Ip ip) {
    return withParameters(reply).withLease(ip.bits(), Math.toIntExact(config.lease().toSeconds()));
  }

  private Dhcp withParameters(Dhcp reply) {
    return DhcpOptions.addTo(reply, now, config, pool);
  }

  private void send(Dhcp reply) {
    reaction.reply(packet, reply.frameFor(request, FabricView.MAC.bits()));
  }
}
