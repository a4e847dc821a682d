package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.NETWORK;
import static io.quorate.control.apps.Bits.STALE;
import static io.quorate.control.apps.Matches.ARP;
import static io.quorate.control.apps.Matches.GROUP_BIT;
import static io.quorate.control.apps.Matches.all;
import static io.quorate.control.apps.Matches.isIn;
import static io.quorate.control.apps.Writes.whole;
import static io.quorate.control.apps.Writes.write;
import static io.quorate.fabric.flow.Field.ARP_SHA;
import static io.quorate.fabric.flow.Field.ARP_SPA;
import static io.quorate.fabric.flow.Field.ETH_DST;

import io.quorate.fabric.flow.LearnTemplate;
import io.quorate.fabric.flow.LearnTemplate.Part;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.List;
import java.util.stream.Stream;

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
  void fill(TypedTable own, SwitchView now) {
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

  private static void add(TypedTable own, SwitchView now, TenantNetwork network) {
    KnownAddress.forEach(
        own,
        now,
        network,
        known ->
            own.add(
                200,
                all(network.is(), ADDRESS.is(known.ip().bits())),
                write(ETH_DST, known.mac())));
    own.piece(() -> addLearning(own, now, network));
  }

  /** Below the known addresses, which would use up the limit and outlast their ports. */
  private static void addLearning(TypedTable own, SwitchView now, TenantNetwork network) {
    List<Part> fresh =
        List.of(
            new Part.MatchFrame(NETWORK.subfield(), NETWORK.subfield()),
            new Part.MatchFrame(ADDRESS.subfield(), whole(ARP_SPA)),
            new Part.LoadFrame(whole(ARP_SHA), whole(ETH_DST)));
    List<Part> stale =
        Stream.concat(fresh.stream(), Stream.of(new Part.LoadValue(1, STALE.subfield()))).toList();
    for (Stored.SubnetFields subnet : Stored.subnets(Stored.in(now), network.id()).toList()) {
      own.add(
          150,
          all(network.is(), ARP.with(ARP_SHA, 0, GROUP_BIT), isIn(ARP_SPA, subnet.prefix())),
          own.learn(
              network.id(),
              new LearnTemplate(0, 110, 0, 0, FRESH_SECONDS, LEARNED_PER_NETWORK, fresh)),
          own.learn(
              network.id(),
              new LearnTemplate(0, 100, 0, IDLE_SECONDS, 0, LEARNED_PER_NETWORK, stale)));
    }
  }
}
