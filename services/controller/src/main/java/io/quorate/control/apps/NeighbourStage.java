package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.NETWORK;
import static io.quorate.control.apps.Bits.STALE;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;

/**
 * Gives a packet the Ethernet address of its next hop. The switch learns from ARP those that the
 * records do not give, and keeps them while they are used, so that they outlast the controllers.
 */
final class NeighbourStage extends LogicalStage {

  /** After this time, traffic to a neighbour makes the router ask again. */
  private static final int FRESH_SECONDS = 60;

  private static final int IDLE_SECONDS = 3600;
  private static final int LEARNED_PER_NETWORK = 1024;

  @Override
  void fill(Table own, SwitchView now) {
    Needs.forEachRouter(
        own,
        now,
        router -> {
          for (LogicalRouter.Leg leg : router.legs()) {
            String id = leg.network().id();
            if (!leg.isCentral() || router.hasGatewayOn(now)) {
              own.sharedPiece(
                  "neighbours " + id,
                  () -> TenantNetwork.of(now, id).ifPresent(it -> add(own, now, it)));
            }
          }
        });
  }

  private static void add(Table own, SwitchView now, TenantNetwork network) {
    KnownAddress.forEach(
        own,
        now,
        network,
        known ->
            own.add(
                200,
                join(network.is(), ADDRESS.is(known.ip().bits())),
                write(known.mac(), "eth_dst")));
    own.piece(() -> addLearning(own, now, network));
  }

  /** Below the known addresses, which would use up the limit and outlast their ports. */
  private static void addLearning(Table own, SwitchView now, TenantNetwork network) {
    String entry =
        join(
            "limit=" + LEARNED_PER_NETWORK,
            NETWORK.toString(),
            ADDRESS + "=arp_spa[]",
            "load:arp_sha[]->eth_dst[]");
    for (Stored.SubnetFields subnet : Stored.subnets(Stored.in(now), network.id()).toList()) {
      own.add(
          150,
          join(
              network.is(),
              "arp,arp_sha=00:00:00:00:00:00/01:00:00:00:00:00",
              "arp_spa=" + subnet.prefix()),
          own.learn(network.id(), "priority=110,hard_timeout=" + FRESH_SECONDS, entry),
          own.learn(
              network.id(), "priority=100,idle_timeout=" + IDLE_SECONDS, entry, STALE.set(1)));
    }
  }
}
