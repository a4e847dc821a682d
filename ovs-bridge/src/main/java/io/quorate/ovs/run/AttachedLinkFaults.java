package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.PartitionReader;
import io.quorate.fabric.fault.RoleChoices;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.report.LostFrames;
import io.quorate.ovs.link.ReflectingRelay;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.mininet.Diversion;
import io.quorate.ovs.port.NetworkNamespace;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.port.PortOptions;
import io.quorate.ovs.port.RawPort;
import io.quorate.ovs.port.RawPorts;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Injects partitions and the faults of frames into an existing network. A link's frames pass
 * through a relay for as long as a fault acts on it, and are left alone otherwise. A service host's
 * link keeps its relay for the whole run, or later frames would overtake those in the relay.
 */
final class AttachedLinkFaults implements AutoCloseable {

  /** An Ethernet header and two VLAN tags. */
  private static final int BEYOND_MTU_BYTES = 22;

  private final AttachedFabric attached;
  private final Map<Link, List<Diversion>> diversions = new LinkedHashMap<>();
  private final Map<Link, Integer> active = new HashMap<>();
  private final ReflectingRelay relay;
  private long missed;

  /** Prepares the links that the schedule harms, and delays those that the attachment does. */
  AttachedLinkFaults(AttachedFabric attached, FaultSchedule schedule, long seed) {
    this.attached = attached;
    Map<Link, ReflectingRelay.Lanes> lanes = new LinkedHashMap<>();
    for (TimedFault timed : schedule.faults()) {
      if (!(timed.fault() instanceof Fault.LinkDown)) {
        struck(attached.fabric(), timed.fault())
            .forEach(link -> lanes.computeIfAbsent(link, this::prepare));
      }
    }
    List<Link> delayed =
        attached.fabric().links().stream().filter(each -> attached.addedDelayNs(each) > 0).toList();
    delayed.forEach(link -> lanes.computeIfAbsent(link, this::prepare));
    this.relay = new ReflectingRelay(lanes, attached.fabric().mtuBytes(), seed);
    diversions.keySet().stream()
        .filter(link -> attached.orderedLinks().includes(link.name()))
        .forEach(link -> divert(link, true));
    delayed.forEach(link -> apply(new Fault.Delay(link.name(), attached.addedDelayNs(link)), true));
  }

  /**
   * The links that a fault affects. If the fault targets a role such as leader, all links that it
   * could affect.
   */
  static List<Link> struck(Fabric fabric, Fault fault) {
    List<Fault> reach = new RoleChoices(fabric, fault).reach();
    return fabric.links().stream()
        .filter(link -> reach.stream().anyMatch(each -> actsOn(each, link)))
        .toList();
  }

  private static boolean actsOn(Fault fault, Link link) {
    return fault instanceof Fault.Partition partition
        ? PartitionReader.crosses(link, partition)
        : fault instanceof Fault.OfLink of && of.link().equals(link.name());
  }

  private ReflectingRelay.Lanes prepare(Link link) {
    List<Diversion> both = attached.prepareDiversions(link.name());
    if (both.isEmpty()) {
      throw new TopologyException(
          link.name()
              + " is a patch, or ends at a router, so it cannot be delayed; leave out --link-delay");
    }
    diversions.put(link, both);
    return new ReflectingRelay.Lanes(open(both.getFirst()), open(both.getLast()));
  }

  private RawPort open(Diversion diversion) {
    Path namespace =
        attached
            .namespaceOf(diversion)
            .orElseThrow(() -> new TopologyException("host " + diversion.host() + " has ended"));
    PortOptions options =
        PortOptions.defaults().withFrameBytesMax(diversion.mtuBytes() + BEYOND_MTU_BYTES);
    return NetworkNamespace.callIn(
        namespace, () -> RawPorts.open(PortKind.FFM, diversion.farEnd(), options));
  }

  void apply(Fault fault, boolean on) {
    missed += !on && relay.hasMissed(fault) ? 1 : 0;
    relay.apply(fault, on);
    struck(attached.fabric(), fault).forEach(link -> divert(link, on));
  }

  private void divert(Link link, boolean on) {
    if (active.merge(link, on ? 1 : -1, Integer::sum) == (on ? 1 : 0)) {
      Objects.requireNonNull(diversions.get(link)).forEach(each -> attached.divert(each, on));
    }
  }

  /** The faults that ended before any frame that they name had come. */
  long missed() {
    return missed;
  }

  /** Stops the relay, and returns the frames that it has lost. */
  LostFrames finish() {
    close();
    return LiveLosses.of(relay.figures());
  }

  @Override
  public void close() {
    relay.close();
    for (Link link : diversions.keySet()) {
      while (active.getOrDefault(link, 0) > 0) {
        divert(link, false);
      }
    }
  }
}
