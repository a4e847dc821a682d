package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.machines.Part;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchSettings;
import io.quorate.ovs.xdp.CachedPorts;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** The switches of a fabric: a dedicated {@link LiveFabric} or a shared {@code AttachedFabric}. */
public interface Deployment {

  /** Begins the name of the process behind a switch's Paxos port. */
  String SWITCH_PROCESS_PREFIX = "switch-";

  Fabric fabric();

  Path runDirectory();

  /**
   * What of the fabric is on this machine. Sockets, namespaces and processes exist only for that.
   */
  default Part part() {
    return Part.WHOLE;
  }

  /** The switches on this machine. */
  default List<Switch> switches() {
    return part().switches(fabric());
  }

  /** Unix socket on which a switch takes OpenFlow connections. */
  Path openFlowSocket(String switchName);

  default PortNumbers portNumbers(String switchName) {
    return PortNumbers.AS_PLANNED;
  }

  /** The end of a switch's Paxos port where its process reads and writes frames. */
  String processInterface(String switchName);

  /** The other end, which is the switch's port. */
  String paxosInterface(String switchName);

  /** The ports onto which a switch's process loads an XDP cache; empty for no cache. */
  CachedPorts cachedPorts(String switchName);

  /** The file of the network namespace in which the switches' ports are. */
  Path switchNamespace();

  /** The file of a host's network namespace. */
  Path hostNamespace(String host);

  /** Starts a process in the switches' namespace; its output goes to a log called like it. */
  Process startBesideSwitches(String name, List<String> command);

  /** Registers a running process under a further name. */
  void adopt(String name, ProcessHandle process);

  /** Unregisters an adopted process; the fabric may already be gone. */
  void release(String name);

  /** Waits until flows count all frames that have passed. */
  void awaitCounters();

  /** Deletes the fabric's flows, groups and meters from a switch, as another controller could. */
  void wipe(String switchName);

  /** Starts a process in a host's namespace; its output goes to a log called like it. */
  Process startOn(String host, String name, List<String> command);

  /** Processes that were started and run now. */
  List<RunningProcess> processes();

  /** True if others use the switches too, so that their flows must be left alone. */
  boolean isShared();

  /** True if the frames on the links are written to a file. */
  default boolean isCaptured() {
    return false;
  }

  /**
   * The links that are down although their ports here may be live: the owner's spanning tree blocks
   * them, or another machine has reported them.
   */
  default Set<String> blockedLinks() {
    return Set.of();
  }

  default Switch switchNamed(String name) {
    return fabric().switches().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("the fabric has no switch " + name));
  }

  /**
   * Opens an OpenFlow 1.3 connection that is established, and re-established, in the background.
   */
  default OpenFlowSwitch dial(String switchName, Duration timeout) {
    return OpenFlowSwitch.seek(
        UnixDomainSocketAddress.of(openFlowSocket(switchName)),
        SwitchSettings.of(List.of(OpenFlowVersion.V13), timeout));
  }
}
