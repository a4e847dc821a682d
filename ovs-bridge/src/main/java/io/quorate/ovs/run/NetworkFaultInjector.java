package io.quorate.ovs.run;

import io.quorate.fabric.Link;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultEffect;
import io.quorate.fabric.fault.LivePlayer;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.topology.LiveFabric;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Injects faults into a live network without Paxos. Overlapping faults compose. */
final class NetworkFaultInjector implements AutoCloseable {
  private final LiveFabric live;
  private final ControllerProcess controller;
  private final LinkFaultInjector links;
  private final List<Fault> active = new ArrayList<>();
  private final Set<String> deletedBridges = new HashSet<>();
  private boolean daemonDown;

  NetworkFaultInjector(LiveFabric live, ControllerProcess controller) {
    this.live = live;
    this.controller = controller;
    this.links = new LinkFaultInjector(live);
  }

  static boolean needsEmulatedLinks(Fault fault) {
    return LivePlayer.of(fault) == LivePlayer.LINKS || FaultEffect.STOPS_FORWARDING.isOf(fault);
  }

  void inject(Fault fault, boolean begins) {
    if (begins && !fault.isInstant()) {
      active.add(fault);
    } else {
      active.remove(fault);
    }
    switch (fault) {
      case Fault.ControllerCut _, Fault.ControllerDelay _ -> controller.inject(fault, begins);
      case Fault.DataPlaneDown _ -> updateBridges();
      case Fault.Crash(String node) -> {
        linksOf(node).forEach(link -> links.apply(new Fault.LinkDown(link), begins));
        updateBridges();
      }
      case Fault.Pause(String node) -> {
        // All bridges share one process, so a signal cannot stop just one.
        linksOf(node).forEach(link -> links.apply(new Fault.Loss(link, 1), begins));
        controller.inject(new Fault.ControllerCut(node), begins);
      }
      case Fault.FlowWipe(String node) -> {
        if (!daemonDown && !deletedBridges.contains(node)) {
          live.wipe(node);
        }
      }
      default -> links.apply(fault, begins);
    }
  }

  long missed() {
    return links.missed();
  }

  private Stream<String> linksOf(String node) {
    return live.fabric().links().stream()
        .filter(link -> link.a().equals(node) || link.b().equals(node))
        .map(Link::name);
  }

  private void updateBridges() {
    boolean wasDown = daemonDown;
    daemonDown = active.contains(new Fault.DataPlaneDown());
    if (daemonDown) {
      live.stopSwitchDaemon(false);
      return;
    }
    if (wasDown) {
      live.startSwitchDaemon();
    }
    for (Switch each : live.fabric().switches()) {
      boolean crashed = active.contains(new Fault.Crash(each.name()));
      if (crashed && deletedBridges.add(each.name())) {
        live.deleteBridge(each.name());
      } else if (!crashed && deletedBridges.remove(each.name())) {
        live.createBridge(each.name());
      }
    }
  }

  @Override
  public void close() {
    links.close();
  }
}
