package io.quorate.fabric.plan;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Whether the clients of a fabric can be answered at all while nothing fails. A run requires that.
 * If links lose all frames, or are slower than every timeout, that is the fabric's fault and not
 * the protocol's.
 *
 * <p>It reports only hopeless cases: fewer than one in a thousand requests would be answered,
 * answers would come too late, or retransmissions would saturate a link.
 */
public final class ReachabilityCheck {

  private static final double CHANCE_LEAST = 1e-3;

  /** The smallest frame, with what Ethernet puts around it. */
  private static final long FRAME_BITS = 84 * 8;

  private static final double NS_PER_S = 1e9;
  private static final int BITS_PER_KBIT = 1000;

  private final Fabric fabric;
  private final UsedLinks ways;
  private final long clients;
  private final double patienceNs;
  private final double retryNs;

  /**
   * Looks at a fabric.
   *
   * @param patienceNs within which every request must be answered
   * @param retryNs after which, at the latest, a client asks again
   */
  public ReachabilityCheck(Fabric fabric, long patienceNs, long retryNs) {
    this.fabric = fabric;
    this.ways = new UsedLinks(fabric);
    this.clients = hosts(fabric, Host.Role.CLIENT).size();
    this.patienceNs = patienceNs;
    this.retryNs = retryNs;
  }

  /** Why a client cannot be answered; empty if all can. */
  public Optional<String> complaint() {
    Set<String> seen = new LinkedHashSet<>();
    for (Fabric serviceFabric : fabric.perService()) {
      for (Host client : hosts(serviceFabric, Host.Role.CLIENT)) {
        // Those on one switch differ in their own links alone.
        Link own = ways.joining(client.name(), client.attachedTo());
        boolean alike =
            !seen.add(
                serviceFabric.group().id() + " " + client.attachedTo() + " " + condition(own));
        Optional<String> why = alike ? Optional.empty() : complaint(serviceFabric, client, own);
        if (why.isPresent()) {
          return why.map(text -> client.name() + " cannot be answered: " + text);
        }
      }
    }
    return Optional.empty();
  }

  private static String condition(Link link) {
    return link.loss() + " " + link.bitsPerSecond() + " " + link.latency();
  }

  private static List<Host> hosts(Fabric serviceFabric, Host.Role role) {
    return serviceFabric.hosts().stream().filter(host -> host.role() == role).toList();
  }

  /** Any acceptor may lead; if none can, this reports the initial leader's problem. */
  private Optional<String> complaint(Fabric serviceFabric, Host client, Link own) {
    PaxosGroup group = serviceFabric.group();
    Optional<String> first = Optional.empty();
    List<String> leaders =
        Stream.concat(Stream.of(group.leader()), group.acceptors().stream()).distinct().toList();
    for (String leader : leaders) {
      Optional<String> why =
          trouble(client.attachedTo(), leader, List.of(own))
              .or(() -> noQuorum(group, leader))
              .or(() -> noService(serviceFabric, leader, client.attachedTo()));
      if (why.isEmpty()) {
        return why;
      }
      first = first.or(() -> why);
    }
    return first;
  }

  private Optional<String> noQuorum(PaxosGroup group, String leader) {
    List<String> troubles =
        group.acceptors().stream()
            .filter(member -> !member.equals(leader))
            .flatMap(member -> trouble(leader, member, List.of()).stream())
            .toList();
    int left = group.acceptors().size() - troubles.size();
    return left >= group.quorums().phase2()
        ? Optional.empty()
        : Optional.of("no quorum can vote, because " + troubles.getFirst());
  }

  /** Ordered packets go to service hosts, whose answers go to the client. */
  private Optional<String> noService(Fabric serviceFabric, String leader, String edge) {
    if (serviceFabric.service().delivery() != Service.Delivery.PACKETS) {
      return Optional.empty();
    }
    List<Host> servers = hosts(serviceFabric, Host.Role.SERVICE);
    List<String> troubles =
        servers.stream()
            .flatMap(host -> {
              Link own = ways.joining(host.name(), host.attachedTo());
              return trouble(leader, host.attachedTo(), List.of(own))
                  .or(() -> trouble(host.attachedTo(), edge, List.of(own)))
                  .stream();
            })
            .toList();
    return troubles.isEmpty() || servers.size() - troubles.size() >= serviceFabric.hostsNeeded()
        ? Optional.empty()
        : Optional.of("too few service hosts can reply, because " + troubles.getFirst());
  }

  /** Why two switches cannot communicate over their path plus the given links. */
  private Optional<String> trouble(String from, String to, List<Link> more) {
    Optional<List<Link>> way = ways.between(from, to);
    if (way.isEmpty()) {
      return Optional.of("there is no path from " + from + " to " + to);
    }
    List<Link> links = new ArrayList<>(more);
    links.addAll(way.get());
    double chance = 1;
    double ns = 0;
    for (Link link : links) {
      chance *= (1 - link.loss()) * (1 - link.loss());
      ns += 2 * oneWayNs(link);
    }
    if (chance < CHANCE_LEAST) {
      Link worst = Collections.max(links, Comparator.comparingDouble(Link::loss));
      return Optional.of(
          "link %s loses %s of all frames".formatted(worst.name(), percent(worst.loss())));
    }
    if (ns > patienceNs) {
      Link worst = Collections.max(links, Comparator.comparingDouble(ReachabilityCheck::oneWayNs));
      return Optional.of(
          String.format(
              Locale.ROOT,
              "a frame takes %.1f s over link %s",
              oneWayNs(worst) / NS_PER_S,
              worst.name()));
    }
    return links.stream()
        .filter(link -> sendingNs(link) * clients > retryNs)
        .map(link ->
            "link %s carries %s kbit/s, less than the clients send"
                .formatted(link.name(), link.bitsPerSecond() / BITS_PER_KBIT))
        .findFirst();
  }

  private static String percent(double share) {
    return new BigDecimal(100 * share)
            .round(new MathContext(4))
            .stripTrailingZeros()
            .toPlainString()
        + "%";
  }

  private static double oneWayNs(Link link) {
    return (link.burstBytes() > 0 ? 0 : sendingNs(link)) + link.latency().meanNs();
  }

  private static double sendingNs(Link link) {
    return link.bitsPerSecond() == 0 ? 0 : FRAME_BITS * NS_PER_S / link.bitsPerSecond();
  }
}
