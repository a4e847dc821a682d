package io.quorate.operations.lab;

import io.quorate.ovs.topology.NamespaceGroup;
import io.quorate.ovs.topology.TopologyException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Switches, each with daemons of its own, around a hub with three networks: the underlay for
 * tunnels (192.168.77.0/24), one for controllers, and the outside. Failures are {@link
 * TopologyException}s.
 */
public final class SwitchLab implements AutoCloseable {

  /** The hub's address for controllers. Switch N has 192.168.76.N. */
  public static final String CONTROL_ADDRESS = "192.168.76.254";

  /** The hub's address in the outside network, a /24. */
  public static final String OUTSIDE_ADDRESS = "203.0.113.1";

  /** Open vSwitch's datapath type that needs no module of the kernel. */
  public static final String USERSPACE = "netdev";

  private static final String HUB =
      """
      for network in underlay control outside; do
        ip link add $network type bridge mcast_snooping 0
        ip link set $network up
      done
      ethtool -K outside tx off
      ip address add %s/24 dev control
      ip address add %s/24 dev outside
      """
          .formatted(CONTROL_ADDRESS, OUTSIDE_ADDRESS);

  private final NamespaceGroup group;
  private final String hub;
  private final List<LabSwitch> switches = new ArrayList<>();

  private SwitchLab(NamespaceGroup group) {
    this.group = group;
    this.hub = group.add("hub");
    group.run(hub, HUB);
  }

  /** Builds a lab on the {@link #USERSPACE} datapath. */
  public static SwitchLab up(Path runDirectory, int count, boolean dummyPorts) {
    return up(runDirectory, count, dummyPorts, USERSPACE);
  }

  /**
   * Builds the switches s1, s2 …, which have not joined a controller. A failure leaves nothing.
   *
   * @param dummyPorts true if they should also accept ports of the type {@code dummy}
   * @param datapathType {@link #USERSPACE}, or {@code system} for the kernel's datapath
   */
  public static SwitchLab up(
      Path runDirectory, int count, boolean dummyPorts, String datapathType) {
    NamespaceGroup group = NamespaceGroup.open(runDirectory);
    try {
      SwitchLab lab = new SwitchLab(group);
      for (int number = 1; number <= count; number++) {
        lab.switches.add(new LabSwitch(group, lab.hub, number, dummyPorts, datapathType));
      }
      return lab;
    } catch (TopologyException e) {
      group.close();
      throw e;
    }
  }

  /** For the run directory, and for commands and processes that end with the lab. */
  public NamespaceGroup group() {
    return group;
  }

  /** The hub's namespace. */
  public String hub() {
    return hub;
  }

  public List<LabSwitch> switches() {
    return List.copyOf(switches);
  }

  /** A host that is not plugged in. Its name has at most 11 characters. */
  public LabHost addHost(String name) {
    return new LabHost(group, name);
  }

  @Override
  public void close() {
    group.close();
  }
}
