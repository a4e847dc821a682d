package io.quorate.sim.network;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.sim.HostNode;
import io.quorate.sim.Lane;
import io.quorate.sim.Simulator;
import io.quorate.sim.Tap;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Notices unicast packets that are flooded again and again although their receiver answers: its
 * answers should have taught the switches where it is.
 */
final class FloodCheck implements Tap {
  private static final int ROUNDS_MAX = 5;

  /** Floods closer together are one round: the answer to the first may still be on its way. */
  private static final long GAP_NS_MIN = 100_000_000;

  /** After a longer pause, a switch may rightly have forgotten the receiver. */
  private static final long GAP_NS_MAX = 900_000_000;

  private record Direction(int fromIp, int toIp) {}

  /** Floods in a row, each after an answer to the one before. */
  private record Streak(int rounds, long lastNs, boolean answered) {}

  private final Simulator simulator;
  private final Map<Long, HostNode> byMac = new LinkedHashMap<>();
  private final BooleanSupplier calm;
  private final Consumer<String> onFlooding;
  private final Map<Direction, Streak> streaks = new LinkedHashMap<>();

  FloodCheck(
      Simulator simulator,
      Collection<HostNode> hosts,
      BooleanSupplier calm,
      Consumer<String> onFlooding) {
    this.simulator = simulator;
    this.calm = calm;
    this.onFlooding = onFlooding;
    hosts.forEach(host -> byMac.put(host.mac(), host));
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    HostNode addressee = byMac.get(Ethernet.destination(frame));
    int ip = Ipv4.at(frame);
    if (addressee == null || ip < 0) {
      return;
    }
    int source = Ipv4.source(frame, ip);
    int destination = Ipv4.destination(frame, ip);
    if (addressee.name().equals(lane.to().name())) {
      streaks.computeIfPresent(
          new Direction(destination, source),
          (_, streak) -> new Streak(streak.rounds(), streak.lastNs(), true));
    } else if (countFlood(new Direction(source, destination)) == ROUNDS_MAX) {
      onFlooding.accept(
          "%s got the packets from %s to %s %s times in a row, although %3$s answered each time"
              .formatted(
                  lane.to().name(), Ipv4Address.format(source), addressee.name(), ROUNDS_MAX));
    }
  }

  /** Returns the number of the round that this flood begins; 0 if it begins none. */
  private int countFlood(Direction direction) {
    long nowNs = simulator.nowNs();
    Streak before = streaks.get(direction);
    int rounds = 1;
    if (before != null && nowNs - before.lastNs() <= GAP_NS_MAX && calm.getAsBoolean()) {
      if (!before.answered() || nowNs - before.lastNs() < GAP_NS_MIN) {
        return 0;
      }
      rounds = before.rounds() + 1;
    }
    streaks.put(direction, new Streak(rounds, nowNs, false));
    return rounds;
  }
}
