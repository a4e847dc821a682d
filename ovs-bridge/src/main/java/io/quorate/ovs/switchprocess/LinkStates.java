package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.ovs.openflow.OpenFlowException;
import io.quorate.ovs.openflow.OpenFlowSwitch;
import io.quorate.ovs.openflow.SwitchFeatures;
import io.quorate.ovs.openflow.SwitchListener;
import io.quorate.ovs.openflow.SwitchPort;
import io.quorate.ovs.topology.Deployment;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tracks the links between switches over OpenFlow: a link is up if both ports have a carrier. */
final class LinkStates implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Fabric fabric;
  private final Map<String, OpenFlowSwitch> switches = new ConcurrentHashMap<>();

  /** By switch, the ports that have a carrier. */
  private final Map<String, Map<Integer, Boolean>> live = new ConcurrentHashMap<>();

  /** {@code changed} runs on a connection's thread after a port event or a reconnection. */
  LinkStates(Deployment live, Runnable changed) {
    this.fabric = live.fabric();
    for (Switch each : fabric.switches()) {
      OpenFlowSwitch connection = live.dial(each.name(), TIMEOUT);
      connection.listen(
          new SwitchListener() {
            @Override
            public void portChanged(PortChange change, SwitchPort port) {
              changed.run();
            }

            @Override
            public void connected(SwitchFeatures features) {
              changed.run();
            }
          });
      switches.put(each.name(), connection);
    }
  }

  OpenFlowSwitch connection(String switchName) {
    return Objects.requireNonNull(switches.get(switchName), switchName);
  }

  boolean areAllConnected() {
    return switches.values().stream().allMatch(OpenFlowSwitch::isConnected);
  }

  /**
   * Polls all switches. The ports of an unreachable switch count as down, except those of the own
   * switch, which keep their last known state.
   */
  void ask(Switch own) {
    for (Switch each : fabric.switches()) {
      OpenFlowSwitch connection = connection(each.name());
      if (connection.isConnected() || !each.equals(own)) {
        live.put(each.name(), ask(connection));
      }
    }
  }

  private static Map<Integer, Boolean> ask(OpenFlowSwitch connection) {
    if (!connection.isConnected()) {
      return Map.of();
    }
    try {
      return connection.ports().stream()
          .collect(Collectors.toMap(SwitchPort::number, SwitchPort::isLive, (one, other) -> other));
    } catch (OpenFlowException gone) {
      return Map.of();
    }
  }

  /** True if the link's ports at its switches have a carrier. */
  boolean isUp(Link link) {
    return Stream.of(link.a(), link.b()).allMatch(end -> isLive(link, end));
  }

  private boolean isLive(Link link, String end) {
    String peer = end.equals(link.a()) ? link.b() : link.a();
    return fabric.switches().stream()
        .filter(each -> each.name().equals(end))
        .flatMap(each -> each.ports().stream())
        .filter(port -> port.peer().equals(peer))
        .allMatch(port -> live.getOrDefault(end, Map.of()).getOrDefault(port.number(), false));
  }

  @Override
  public void close() {
    switches.values().forEach(OpenFlowSwitch::close);
  }
}
