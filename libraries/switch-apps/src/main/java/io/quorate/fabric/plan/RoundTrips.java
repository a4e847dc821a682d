package io.quorate.fabric.plan;

import io.quorate.fabric.Costs;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How far apart the members of a group are. An election takes two round trips, the pre-vote and
 * phase 1; members that start another sooner than that disturb each other.
 */
public final class RoundTrips {

  /** Round trips that the election time-out must cover. */
  private static final int OF_AN_ELECTION = 2;

  private final Fabric fabric;
  private final UsedLinks ways;
  private final boolean countsCosts;

  /** Counts only the links' latencies, since a live fabric ignores its file's {@link Costs}. */
  public RoundTrips(Fabric fabric) {
    this(fabric, false);
  }

  private RoundTrips(Fabric fabric, boolean countsCosts) {
    this.fabric = fabric;
    this.ways = new UsedLinks(fabric);
    this.countsCosts = countsCosts;
  }

  /** Also counts the {@link Costs} of a message between members, as the simulator does. */
  public static RoundTrips simulated(Fabric fabric) {
    return new RoundTrips(fabric, true);
  }

  /** The longest between any two members, in ticks of the group's clock, rounded up. */
  public int ticks(PaxosGroup group) {
    long longestNs = 0;
    for (String one : group.members()) {
      for (String other : group.members()) {
        longestNs = Math.max(longestNs, messageNs(one, other) + messageNs(other, one));
      }
    }
    return (int) Math.min(Integer.MAX_VALUE / 4, Math.ceilDiv(longestNs, group.tickNs()));
  }

  /** The shortest time-out, in ticks, with which an election among the members can end. */
  public int patience(PaxosGroup group) {
    return OF_AN_ELECTION * ticks(group);
  }

  /**
   * An ample time for one request in a healthy group: four crossings of the farthest client's path
   * to a member, four round trips between members, and four syncs.
   */
  public long requestNs() {
    PaxosGroup group = fabric.group();
    long farthestNs = 0;
    Map<String, Long> toFarthestMemberNs = new LinkedHashMap<>();
    for (Host host : fabric.hosts()) {
      long onwardNs =
          toFarthestMemberNs.computeIfAbsent(
              host.attachedTo(),
              edge -> group.members().stream().mapToLong(to -> wayNs(edge, to)).max().orElse(0));
      farthestNs = Math.max(farthestNs, toSwitchNs(host) / 2 + onwardNs);
    }
    return 4 * (farthestNs + ticks(group) * group.tickNs() + group.disk().sync().meanNs());
  }

  /** The mean round trip between a host and its switch. */
  public long toSwitchNs(Host host) {
    return 2 * ways.joining(host.name(), host.attachedTo()).latency().meanNs();
  }

  /** A warning for each group whose time-outs are too short. */
  public List<String> warnings() {
    return fabric.perService().stream()
        .map(Fabric::group)
        .filter(group -> group.electionTicksMin() < patience(group))
        .map(this::warning)
        .toList();
  }

  private String warning(PaxosGroup group) {
    return ("%s: group %s starts an election after %s to %s ticks, but a round trip between its"
            + " members takes %s ticks; write \"election: %s..%s ticks\" or more")
        .formatted(
            fabric.name(),
            group.id(),
            group.electionTicksMin(),
            group.electionTicksMax(),
            ticks(group),
            patience(group),
            2 * patience(group));
  }

  private long messageNs(String from, String to) {
    return wayNs(from, to) + (countsCosts && !from.equals(to) ? costNs(from, to) : 0);
  }

  private long costNs(String from, String to) {
    Costs costs = fabric.costs();
    long ns =
        Costs.ofMember(fabric, switchNamed(from)).sendNs()
            + Costs.ofMember(fabric, switchNamed(to)).receiveNs();
    String at = from;
    for (Link link : ways.between(from, to).orElse(List.of())) {
      at = LinkPorts.peer(link, at);
      ns += costs.linkNs() + (switchNamed(at).isHost() ? 0 : costs.hopNs());
    }
    return ns;
  }

  private Switch switchNamed(String name) {
    return fabric.switches().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }

  private long wayNs(String from, String to) {
    return ways.between(from, to).orElse(List.of()).stream()
        .mapToLong(link -> link.latency().meanNs())
        .sum();
  }
}
