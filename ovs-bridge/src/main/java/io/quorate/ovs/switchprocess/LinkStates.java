package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchFeatures;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.SwitchPort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.PortNumbers;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Tracks the links between switches over OpenFlow: a link is up if both its ports are live, and no
 * spanning tree blocks it. It asks only the switches of this machine.
 */
final class LinkStates implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final int ASKED_IN_TURN_MAX = 6;
  private static final int POLLS_PER_SPOT_CHECK = 8;

  private final Fabric fabric;
  private final Supplier<Set<String>> blockedLinks;
  private final LinkPorts plugs;
  private final Function<String, PortNumbers> numbers;
  private final List<Switch> asked;

  /**
   * True if the switches are ours and no port depends on BFD. They then report each change, and a
   * rare spot check is enough. Otherwise each poll also asks some switches in turn.
   */
  private final boolean reportAll;

  private final String own;
  private final BiConsumer<String, Boolean> ownLinkChanged;
  private final Map<String, OpenFlowSwitch> switches = new ConcurrentHashMap<>();

  /** By switch, the ports that are live. */
  private final Map<String, Map<Integer, Boolean>> live = new HashMap<>();

  /** The switches that have reported a change since they were last asked. */
  private final Set<String> reported = ConcurrentHashMap.newKeySet();

  private int turn;
  private long polls;

  /** The neighbours of the own switch whose links were up at the last poll. */
  private final Set<String> neighboursUp = new HashSet<>();

  /**
   * @param own the name of the own switch; empty for none
   * @param blockedLinks see {@link Deployment#blockedLinks}
   * @param changed runs on a connection's thread after a port event, a deleted flow or a
   *     reconnection
   * @param ownLinkChanged receives a neighbour's name and the new state of the link to it
   */
  LinkStates(
      Deployment live,
      String own,
      Supplier<Set<String>> blockedLinks,
      Runnable changed,
      BiConsumer<String, Boolean> ownLinkChanged) {
    this.fabric = live.fabric();
    this.plugs = new LinkPorts(fabric);
    this.numbers = live::portNumbers;
    this.blockedLinks = blockedLinks;
    this.asked = live.switches();
    boolean hasBfd = fabric.links().stream().anyMatch(link -> link.bfdIntervalNs() > 0);
    this.reportAll = !live.isShared() && !hasBfd;
    this.own = own;
    this.ownLinkChanged = ownLinkChanged;
    for (Switch each : asked) {
      OpenFlowSwitch connection = live.dial(each.name(), TIMEOUT);
      connection.listen(
          new SwitchListener() {
            @Override
            public void portChanged(PortChange change, SwitchPort port) {
              reported.add(each.name());
              changed.run();
            }

            @Override
            public void flowRemoved(FlowRemoved removed) {
              if (removed.flow().cookie() == FlowPlan.COOKIE_PAXOS) {
                changed.run();
              }
            }

            @Override
            public void connected(SwitchFeatures features) {
              reported.add(each.name());
              changed.run();
            }
          });
      switches.put(each.name(), connection);
    }
  }

  OpenFlowSwitch connection(String switchName) {
    return Objects.requireNonNull(switches.get(switchName), switchName);
  }

  /** True if the latest poll knew the ports of every switch. */
  boolean areAllKnown() {
    return live.size() == switches.size() && live.values().stream().noneMatch(Map::isEmpty);
  }

  /**
   * Polls the switches and returns the names of the links that are down. The ports of an
   * unreachable switch count as down, except those of the own switch, which keep their last known
   * state.
   */
  Set<String> poll() {
    askSwitches();
    Set<String> blocked = blockedLinks.get();
    Set<String> down = new HashSet<>();
    Map<String, Boolean> neighbours = new LinkedHashMap<>();
    for (Link link : fabric.switchLinks()) {
      boolean up =
          isLive(link, link.a()) && isLive(link, link.b()) && !blocked.contains(link.name());
      if (!up) {
        down.add(link.name());
      }
      if (link.a().equals(own) || link.b().equals(own)) {
        neighbours.merge(LinkPorts.peer(link, own), up, Boolean::logicalOr);
      }
    }
    neighbours.forEach(this::noteOwnLink);
    return down;
  }

  /** If each of many switches asked all others every time, Open vSwitch would do little else. */
  private void askSwitches() {
    int askedInTurn = !reportAll ? ASKED_IN_TURN_MAX : polls++ % POLLS_PER_SPOT_CHECK == 0 ? 1 : 0;
    for (int index = 0; index < asked.size(); index++) {
      Switch each = asked.get(index);
      OpenFlowSwitch connection = connection(each.name());
      boolean due =
          reported.remove(each.name())
              || Math.floorMod(index - turn, asked.size()) < askedInTurn
              || live.getOrDefault(each.name(), Map.of()).isEmpty();
      if (connection.isConnected() ? due : !each.name().equals(own)) {
        live.put(each.name(), ports(each, connection));
      }
    }
    turn = (turn + askedInTurn) % Math.max(1, asked.size());
  }

  private void noteOwnLink(String neighbour, boolean up) {
    if (up ? neighboursUp.add(neighbour) : neighboursUp.remove(neighbour)) {
      ownLinkChanged.accept(neighbour, up);
    }
  }

  private Map<Integer, Boolean> ports(Switch of, OpenFlowSwitch connection) {
    if (!connection.isConnected()) {
      return Map.of();
    }
    PortNumbers planned = numbers.apply(of.name());
    try {
      return connection.ports().stream()
          .collect(
              Collectors.toMap(
                  port -> planned.swapped(port.number()),
                  port -> port.isLive(plugs.hasBfd(of.name(), planned.swapped(port.number()))),
                  (one, other) -> other));
    } catch (OpenFlowException goneOrSlow) {
      reported.add(of.name());
      return connection.isConnected() ? live.getOrDefault(of.name(), Map.of()) : Map.of();
    }
  }

  private boolean isLive(Link link, String end) {
    return !switches.containsKey(end)
        || live.getOrDefault(end, Map.of()).getOrDefault(plugs.port(link, end), false);
  }

  @Override
  public void close() {
    switches.values().forEach(OpenFlowSwitch::close);
  }
}
