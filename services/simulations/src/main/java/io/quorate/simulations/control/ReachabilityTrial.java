package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.run.Figure;
import java.util.ArrayList;
import java.util.List;

/** Tries every path of the healed network, and compares the result with the {@link Policy}. */
final class ReachabilityTrial {
  private static final int FIRST_SOURCE_PORT = 10_000;

  private final RunScope scope;
  private final TrafficCheck traffic;
  private final List<Trip> trips = new ArrayList<>();
  private int sourcePort = FIRST_SOURCE_PORT;

  /**
   * A path and its attempts.
   *
   * @param kind counts it if it is open
   */
  private record Trip(
      TenantEndpoint from,
      TenantEndpoint to,
      int address,
      int udpPort,
      boolean isOpen,
      Figure kind,
      List<TrafficCheck.Datagram> attempts) {

    boolean isAnswered() {
      return attempts.stream().anyMatch(each -> each.answerers.contains(to));
    }

    boolean hasArrived() {
      return attempts.stream().anyMatch(each -> each.receivers.contains(to));
    }

    @Override
    public String toString() {
      return "UDP from %s to %s at %s:%s".formatted(from, to, Ipv4Address.format(address), udpPort);
    }
  }

  /** The guests run, and have their ports. */
  ReachabilityTrial(
      RunScope scope,
      CommitLog log,
      TrafficCheck traffic,
      List<Guest> guests,
      TenantEndpoint outside) {
    this.scope = scope;
    this.traffic = traffic;
    Policy policy = new Policy(log);
    SeededRandom random = scope.random("trial");
    for (Guest from : guests) {
      StoredObject port = log.find("ports", from.portId).orElseThrow();
      for (Guest to : guests) {
        StoredObject other = log.find("ports", to.portId).orElseThrow();
        if (from.tenant().equals(to.tenant()) && from.address != to.address) {
          int udp = RunScope.pick(random, TrafficCheck.PORTS);
          Figure kind =
              Policy.isOneNetwork(port, other) ? Figure.PATHS_SWITCHED : Figure.PATHS_ROUTED;
          boolean isOpen = policy.allows(port, other, from.bridge.equals(to.bridge), udp);
          add(from, to, to.address, udp, isOpen, kind);
        }
      }
      int udp = RunScope.pick(random, TrafficCheck.PORTS);
      Figure nat = Figure.PATHS_TRANSLATED;
      add(from, outside, outside.stack.ipv4(), udp, policy.allowsOut(port, udp), nat);
      policy
          .floating(port)
          .ifPresent(address -> add(outside, from, address, udp, policy.allowsIn(port, udp), nat));
    }
  }

  private void add(
      TenantEndpoint from,
      TenantEndpoint to,
      int address,
      int udpPort,
      boolean isOpen,
      Figure kind) {
    trips.add(new Trip(from, to, address, udpPort, isOpen, kind, new ArrayList<>()));
  }

  /**
   * Sends on each path that has had no answer. The outside keeps its port on open paths, so a
   * connection that was tracked before a floating address moved must not hold it back.
   */
  void attempt() {
    for (Trip trip : trips) {
      if (!trip.isAnswered()) {
        boolean isSteady = trip.isOpen && !(trip.from instanceof Guest);
        int from = isSteady ? Guests.STEADY_PORT : sourcePort++;
        trip.attempts.add(traffic.send(trip.from, from, trip.address, trip.udpPort));
      }
    }
  }

  boolean isAnyUnanswered() {
    return trips.stream().anyMatch(trip -> trip.isOpen && !trip.isAnswered());
  }

  void check() {
    for (Trip trip : trips) {
      scope.count(trip.isOpen ? trip.kind : Figure.PATHS_CLOSED);
      if (trip.isOpen && !trip.isAnswered()) {
        String outcome = trip.hasArrived() ? "its answer does not" : "it does not";
        scope.violated(
            ControlInvariant.REACHABILITY, "the store allows %s, but %s arrive", trip, outcome);
      } else if (!trip.isOpen && trip.hasArrived()) {
        scope.violated(
            ControlInvariant.REACHABILITY, "the store does not allow %s, but it arrives", trip);
      }
    }
  }
}
