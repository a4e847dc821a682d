package io.quorate.fabric.scenario;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.plan.SteeringEdges;
import io.quorate.paxos.Configuration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a client has a way to a quorum of healthy members, under given faults.
 *
 * <p>A <em>way</em> is the path that the flows are to take: the shortest over the links that are
 * up. Nothing routes around a link that is up and loses or delays frames, or around a switch that
 * is paused or whose tables cannot be changed, so a path through one of them is no way.
 */
public final class HealthyQuorum {

  /**
   * All that the answers depend on.
   *
   * @param faults those that act now
   * @param sick members that take no part although no fault acts on them, as during a recovery
   * @param linksDown names of the links between switches that are known to be down
   */
  public record Conditions(
      List<Fault> faults, Set<String> sick, Set<String> linksDown, Configuration configuration) {}

  /** What no fault changes. Make it once, and ask it about each of the conditions. */
  public static final class Network {
    private final Fabric fabric;
    private final Routes routes;
    private final Set<String> steeringEdges;

    /** By the name of a switch or host. */
    private final Map<String, List<Link>> links = new LinkedHashMap<>();

    /** {@code fabric} is as one service sees it. */
    public Network(Fabric fabric) {
      this.fabric = fabric;
      this.routes = new Routes(fabric, _ -> true);
      this.steeringEdges = new LinkedHashSet<>(SteeringEdges.of(fabric));
      for (Link link : fabric.links()) {
        links.computeIfAbsent(link.a(), _ -> new ArrayList<>()).add(link);
        links.computeIfAbsent(link.b(), _ -> new ArrayList<>()).add(link);
      }
    }

    public HealthyQuorum under(Conditions now) {
      return new HealthyQuorum(this, now, false);
    }
  }

  private final Network network;
  private final Fabric fabric;
  private final Conditions now;
  private final boolean acceptsLossyLinks;
  private final Routes routes;
  private final Participants participants;

  /** The switches that forward nothing. */
  private final Set<String> stopped = new LinkedHashSet<>();

  /** What {@link #hasWay} has found, by the two switches. */
  private final Map<List<String>, Boolean> ways = new LinkedHashMap<>();

  /**
   * Prepares to check whether a quorum of members is reachable despite the current faults. With
   * {@code acceptsLossyLinks}, a link counts as usable even if the fabric file gives it packet
   * loss.
   */
  HealthyQuorum(Network network, Conditions now, boolean acceptsLossyLinks) {
    this.acceptsLossyLinks = acceptsLossyLinks;
    this.network = network;
    this.fabric = network.fabric;
    this.now = now;
    this.routes = network.routes.withLinksDown(now.linksDown());
    this.participants = Participants.of(fabric.group(), List.of(now.configuration()));
    for (Fault fault : now.faults()) {
      switch (fault) {
        case Fault.Crash _, Fault.Pause _, Fault.ControllerCut _ -> stopped.add(fault.target());
        case Fault.DataPlaneDown _ -> fabric.switches().forEach(each -> stopped.add(each.name()));
        default -> {}
      }
    }
  }

  public boolean isHealthy(String member) {
    return !now.sick().contains(member)
        && !any(fault -> fault instanceof Fault.OfSwitch of && of.node().equals(member));
  }

  /** True if the client has a way to enough healthy acceptors that all hear each other. */
  public boolean serves(Host client) {
    return hasQuorum(member -> reaches(client, member));
  }

  /** True if the client has a way to this leader, and so has a healthy quorum. */
  public boolean isInReach(Host client, String leader) {
    return reaches(client, leader) && hasQuorum(member -> areJoined(leader, member));
  }

  /** True if the member is healthy, and it and a healthy quorum hear each other. */
  public boolean isInQuorum(String member) {
    return isHealthy(member) && hasQuorum(other -> talk(member, other));
  }

  /** True if a service host is at a healthy member, and its replies have a way to the client. */
  public boolean canAnswer(Host server, Host client) {
    return isHealthy(server.attachedTo())
        && !any(fault -> fault instanceof Fault.OfHost of && of.host().equals(server.name()))
        && isPlugged(server)
        && hasWay(server.attachedTo(), client.attachedTo());
  }

  /** True if two members get each other's messages. */
  public boolean talk(String one, String other) {
    return areJoined(one, other)
        && !any(fault ->
            fault instanceof Fault.Messages messages
                && messages.harm() != FrameHarm.DUPLICATE
                && parts(messages.between(), one, other));
  }

  private boolean hasQuorum(Predicate<String> isEligible) {
    Configuration configuration = now.configuration();
    List<String> healthy =
        fabric.group().names(configuration.acceptors()).stream()
            .filter(member -> isHealthy(member) && isEligible.test(member))
            .toList();
    return allTalk(
        healthy, Math.max(configuration.quorums().phase1(), configuration.quorums().phase2()));
  }

  /** True if so many of the members all talk with each other. */
  private boolean allTalk(List<String> members, int count) {
    for (int first = 0; count > 0 && first + count <= members.size(); first++) {
      String member = members.get(first);
      List<String> rest =
          members.stream().skip(first + 1L).filter(other -> talk(member, other)).toList();
      if (allTalk(rest, count - 1)) {
        return true;
      }
    }
    return count == 0;
  }

  // ---------------------------------------------------------------- ways

  /**
   * A request goes straight to the member from a steering edge, or else through the nearest
   * participant.
   */
  private boolean reaches(Host client, String member) {
    String edge = client.attachedTo();
    String entry =
        network.steeringEdges.contains(edge) ? edge : routes.nearest(edge, participants.members());
    return isPlugged(client)
        && hasWay(edge, entry)
        && hasWay(entry, member)
        && hasWay(member, edge);
  }

  private boolean areJoined(String one, String other) {
    return hasWay(one, other) && hasWay(other, one);
  }

  private boolean hasWay(String from, String to) {
    return ways.computeIfAbsent(
        List.of(from, to),
        _ ->
            !stopped.contains(from)
                && routes
                    .path(from, to)
                    .map(path -> path.stream().allMatch(this::leadsOn))
                    .orElse(false));
  }

  private boolean leadsOn(Link link) {
    return !stopped.contains(link.a()) && !stopped.contains(link.b()) && carries(link);
  }

  /** True if the host's own links carry frames. */
  public boolean isPlugged(Host host) {
    return network.links.getOrDefault(host.name(), List.of()).stream().allMatch(this::carries);
  }

  private boolean carries(Link link) {
    return (acceptsLossyLinks || link.loss() == 0) && !any(fault -> harms(fault, link));
  }

  static boolean harms(Fault fault, Link link) {
    if (fault instanceof Fault.Partition partition) {
      return parts(partition, link.a(), link.b());
    }
    return fault instanceof Fault.OfLink of
        && of.link().equals(link.name())
        && !(fault instanceof Fault.Duplication);
  }

  private static boolean parts(Fault.Partition partition, String one, String other) {
    return partition.cuts(one, other) || partition.cuts(other, one);
  }

  private boolean any(Predicate<Fault> test) {
    return now.faults().stream().anyMatch(test);
  }
}
