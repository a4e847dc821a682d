package io.quorate.ovs.mininet;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.paxos.Durability;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * Writes a fabric file's {@code paxos}, with timeouts that fit the links.
 *
 * @param electionNs the shortest election timeout; 0 to derive it from the links
 */
public record TimedGroup(
    List<String> members,
    List<String> learners,
    List<String> standby,
    String leader,
    Durability durability,
    long electionNs) {

  private static final long MS = 1_000_000;

  /** A busy machine holds a process up for tens of milliseconds, however short the links are. */
  private static final long ELECTION_MS_MIN = 200;

  /** Leaves room for queues, and for the longer paths around a failed link. */
  private static final int ROUND_TRIPS_PER_ELECTION = 10;

  private static final int HEARTBEATS_PER_ELECTION = 10;
  private static final long RETRANSMIT_MS_MIN = 30;

  /** The group's text. {@code network} gives the whole fabric for such a text. */
  public String text(Function<String, Fabric> network) {
    Fabric untimed = network.apply(text(0));
    return text(new RoundTrips(untimed).ticks(untimed.group()));
  }

  private String text(long roundTripMs) {
    long electionMs =
        electionNs > 0
            ? electionNs / MS
            : Math.max(ELECTION_MS_MIN, ROUND_TRIPS_PER_ELECTION * roundTripMs);
    return """
    paxos:
      members: %s
      learners: %s
      standby: %s
      leader: %s
      durability: %s
      tick: 1ms
      heartbeat: %s ticks
      election: %s..%s ticks
      retransmit: %s ticks
    """
        .formatted(
            NodeNames.yaml(members),
            NodeNames.yaml(learners),
            NodeNames.yaml(standby),
            NodeNames.yaml(leader),
            durability.name().toLowerCase(Locale.ROOT),
            electionMs / HEARTBEATS_PER_ELECTION,
            electionMs,
            2 * electionMs,
            Math.max(RETRANSMIT_MS_MIN, 2 * roundTripMs))
        .replaceAll("(?m)^  \\w+: \\[]\n", "");
  }
}
