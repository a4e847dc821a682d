package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.TopologyException;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Gives the switches and hosts of a network their roles: as the options say, and else by choice.
 * Replicas talk in Ethernet frames, so all are on one <em>segment</em>: switches that links join
 * without a router. Only clients may be elsewhere. A {@link TopologyException} names the option to
 * change.
 *
 * @param <H> the hosts
 */
public final class RoleChoice<H extends RoleChoice.Placed> {

  /** The order in which switches and hosts are preferred. */
  public static final Comparator<String> BY_NAME = Mininet.BY_NAME;

  /** In a network up to this size, every switch runs a replica, but only three of four. */
  private static final int SMALL_SWITCHES = 5;

  /** In a larger one these do: each costs a process, and the network needs the processors. */
  private static final int VOTERS = 3;

  /** The fewest servers that have a majority without one of them. */
  private static final int TOLERANT_SERVERS = 3;

  private static final int SERVERS_EACH_MAX = 3;
  private static final int LEARNERS_MAX = 3;

  /** An interface of a host. */
  public interface Placed {
    String name();

    /** Empty if it is on none. */
    String switchName();

    /** True for a router, which gets no role. */
    boolean routes();
  }

  private final List<String> segment;
  private final List<H> hosts;
  private final RoleOptions options;
  private final List<String> voters;

  /** The one of four switches that runs no replica; otherwise empty. */
  private String spared = "";

  /** {@code ends} are all interfaces of the hosts, and {@code hosts} has one of each, by name. */
  public RoleChoice(
      List<String> segment, List<? extends Placed> ends, List<H> hosts, RoleOptions options) {
    this.segment = segment;
    this.hosts = hosts;
    this.options = options;
    this.voters = options.switches().isEmpty() ? chooseVoters(ends) : options.switches();
    if (!voters.contains(leader())) {
      throw new TopologyException(
          "the leader %s runs no replica; give --leader one of %s"
              .formatted(leader(), String.join(", ", voters)));
    }
  }

  private static void refuseTwice(String what, List<String> names) {
    for (String name : names) {
      if (names.indexOf(name) != names.lastIndexOf(name)) {
        throw new TopologyException(
            "%s %s is named twice; each can have only one role".formatted(what, name));
      }
    }
  }

  // ---------------------------------------------------------------- switches

  /** That of what the options name, or else the one with the most hosts, or switches. */
  public static List<String> segment(
      List<String> switches, SwitchGraph graph, List<? extends Placed> ends, RoleOptions options) {
    refuseTwice("switch", options.namedSwitches());
    refuseTwice("host", concat(options.clients(), options.hosts()));
    List<String> named = options.namedSwitches();
    Map<String, Integer> sizes = new LinkedHashMap<>();
    switches.forEach(each -> sizes.put(each, graph.joinedTo(each).size()));
    // A host counts in its largest segment only, and so not in a management network.
    Map<String, Placed> byName = new LinkedHashMap<>();
    BinaryOperator<Placed> larger =
        BinaryOperator.maxBy(
            Comparator.comparingInt(end -> sizes.getOrDefault(end.switchName(), 0)));
    ends.forEach(each -> byName.merge(each.name(), each, larger));
    List<Placed> counted = List.copyOf(byName.values());
    Optional<String> given =
        Stream.of(
                named.stream(),
                Stream.of(options.leader()),
                options.hosts().stream()
                    .flatMap(name -> counted.stream().filter(each -> each.name().equals(name)))
                    .map(Placed::switchName))
            .flatMap(each -> each)
            .filter(switches::contains)
            .findFirst();
    List<String> chosen =
        given
            .map(graph::joinedTo)
            .orElseGet(() ->
                switches.stream()
                    .map(graph::joinedTo)
                    .distinct()
                    .min(
                        Comparator.<List<String>>comparingLong(each -> -hostsOn(counted, each))
                            .thenComparingInt(each -> -each.size()))
                    .orElseThrow());
    for (String each : named) {
      if (!chosen.contains(each)) {
        throw new TopologyException(
            "no links between switches join %s and %s, and replicas cannot talk through a router; name only some of %s, and hosts beyond as --clients"
                .formatted(named.getFirst(), each, String.join(", ", chosen)));
      }
    }
    return chosen;
  }

  private static long hostsOn(List<? extends Placed> hosts, Collection<String> switches) {
    return hosts.stream()
        .filter(each -> !each.routes() && switches.contains(each.switchName()))
        .count();
  }

  /** Prefers the switches of what the options name, and then those with hosts. */
  private List<String> chooseVoters(List<? extends Placed> ends) {
    List<String> chosen =
        Stream.of(
                Stream.of(options.leader()),
                named(options.hosts()).stream().map(Placed::switchName),
                segment.stream().filter(each -> hostsOn(ends, List.of(each)) > 0),
                segment.stream())
            .flatMap(each -> each)
            .filter(each -> segment.contains(each) && !options.namedSwitches().contains(each))
            .distinct()
            .limit(segment.size() <= SMALL_SWITCHES ? SMALL_SWITCHES : VOTERS)
            .sorted(Mininet.BY_NAME)
            .toList();
    if (chosen.isEmpty()) {
      throw new TopologyException("no switch is left to run a replica; name some with --switches");
    }
    if (chosen.size() == VOTERS + 1) {
      spared = spare(chosen, ends); // A fourth voter would tolerate no further fault.
    }
    return chosen.stream().filter(each -> !each.equals(spared)).toList();
  }

  /** A switch without hosts, or else a client's, who then outlasts the crash of any replica. */
  private String spare(List<String> four, List<? extends Placed> ends) {
    List<String> serving = named(options.hosts()).stream().map(Placed::switchName).toList();
    List<String> others = four.stream().filter(each -> !each.equals(options.leader())).toList();
    return Stream.of(
            others.reversed().stream().filter(each -> hostsOn(ends, List.of(each)) == 0),
            named(options.clients()).stream().map(Placed::switchName),
            others.stream())
        .flatMap(each -> each)
        .filter(each -> others.contains(each) && !serving.contains(each))
        .findFirst()
        .orElse(others.getLast());
  }

  // ---------------------------------------------------------------- hosts

  private boolean isOnSegment(Placed host) {
    return segment.contains(host.switchName());
  }

  private List<H> named(List<String> names) {
    List<String> known = hosts.stream().map(Placed::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new TopologyException(
            "the network has no host %s with an IPv4 address, only [%s]"
                .formatted(name, String.join(", ", known)));
      }
    }
    return names.stream().map(name -> hosts.get(known.indexOf(name))).toList();
  }

  /** The hosts that are no routers, and have no role from the options. */
  private List<H> free(Predicate<H> where) {
    List<String> taken = concat(options.clients(), options.hosts());
    return hosts.stream()
        .filter(each -> !each.routes() && !taken.contains(each.name()) && where.test(each))
        .toList();
  }

  private boolean isAtReplica(Placed host) {
    return voters.contains(host.switchName()) || options.standby().contains(host.switchName());
  }

  /** The nearest host that can be spared; the last one of its kind has to run the service. */
  public List<H> clients() {
    if (!options.clients().isEmpty()) {
      return named(options.clients());
    }
    List<H> atIngress = free(each -> options.ingress().contains(each.switchName()));
    if (!atIngress.isEmpty()) {
      return atIngress;
    }
    List<H> nearestFirst =
        Stream.of(
                free(each -> !spared.isEmpty() && each.switchName().equals(spared)),
                free(this::isAtReplica),
                free(this::isOnSegment),
                free(_ -> true))
            .flatMap(List::stream)
            .distinct()
            .toList();
    boolean firstServes =
        options.hosts().isEmpty()
            && (free(this::isAtReplica).size() == 1 || free(this::isOnSegment).size() == 1);
    int index = firstServes ? 1 : 0;
    if (nearestFirst.size() <= index) {
      throw new TopologyException(
          "no host is left to be a client; the network needs two hosts with IPv4 addresses, one for --clients and one for --hosts");
    }
    return List.of(nearestFirst.get(index));
  }

  /** Those at the replicas; if these have none, one host each at a few other switches. */
  public List<H> servers() {
    if (!options.hosts().isEmpty()) {
      return named(options.hosts());
    }
    List<H> asking = clients();
    List<H> left = free(each -> isOnSegment(each) && !asking.contains(each));
    List<H> chosen =
        firstOfEachSwitch(
            left.stream().filter(this::isAtReplica).toList(),
            options.switches().isEmpty() ? SERVERS_EACH_MAX : Integer.MAX_VALUE);
    if (chosen.isEmpty()) {
      chosen = firstOfEachSwitch(left, 1).stream().limit(LEARNERS_MAX).toList();
    }
    if (chosen.isEmpty()) {
      throw new TopologyException("no host is left to run the service; name some with --hosts");
    }
    return chosen;
  }

  private static <H extends Placed> List<H> firstOfEachSwitch(List<H> hosts, int most) {
    Map<String, Integer> counts = new LinkedHashMap<>();
    List<H> first = new ArrayList<>();
    for (H each : hosts) {
      if (counts.merge(each.switchName(), 1, Integer::sum) <= most) {
        first.add(each);
      }
    }
    return first;
  }

  // ---------------------------------------------------------------- the group

  public List<String> voters() {
    return voters;
  }

  String leader() {
    return options.leader().isEmpty() ? voters.getFirst() : options.leader();
  }

  /** Only a replica delivers packets, so the switch of each service host needs one. */
  List<String> learners(List<H> servers) {
    return servers.stream()
        .filter(each -> !isAtReplica(each))
        .map(Placed::switchName)
        .distinct()
        .toList();
  }

  List<String> members(List<H> servers) {
    return concat(concat(voters, options.standby()), learners(servers));
  }

  /** The group for these servers. */
  public TimedGroup group(List<H> servers, Durability durability, long electionNs) {
    return new TimedGroup(
        members(servers), learners(servers), options.standby(), leader(), durability, electionNs);
  }

  /**
   * The voters that could get a third server, for a service that would otherwise stop with either
   * of two. None if the options name the hosts.
   */
  public Stream<String> placesOfAThirdCopy(List<H> servers) {
    boolean needsOne =
        options.hosts().isEmpty()
            && servers.size() == TOLERANT_SERVERS - 1
            && voters.size() >= TOLERANT_SERVERS;
    return voters.stream()
        .filter(each -> needsOne && servers.stream().noneMatch(at -> at.switchName().equals(each)));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
