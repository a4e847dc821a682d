package io.quorate.ovs.mininet;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Switch;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.xdp.CachedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Lists what an attachment creates. It is written first and deleted last, so that a crash leaves
 * nothing unaccounted for.
 *
 * @param caches by switch; empty if all frames go through the switches
 */
record AttachedState(
    RunningProcess owner,
    Path ovsDirectory,
    List<HostEnd> hosts,
    List<RunningProcess> processes,
    boolean ready,
    List<String> interfacesDown,
    Map<String, CachedPorts> caches,
    List<RoutedClient> routed,
    List<Diversion> diversions,
    Map<String, PortNumbers> numbers,
    List<Undo> undo) {

  static final String FILE = "attached.json";

  /** A host's shell and interface; {@code offload} is the original checksum setting. */
  record HostEnd(String name, long pid, long startTicks, String device, boolean offload) {
    RunningProcess process() {
      return new RunningProcess(name, pid, startTicks);
    }

    static HostEnd of(Mininet.FoundHost host, Shell shell) {
      String device = host.end().name();
      String features = shell.run(Shell.in(host.namespace(), "ethtool -k " + device));
      RunningProcess process = host.process();
      boolean offload = features.lines().anyMatch(each -> each.startsWith("tx-checksumming: on"));
      return new HostEnd(host.name(), process.pid(), process.startTicks(), device, offload);
    }

    void setOffload(Shell shell, String to) {
      shell.run(Shell.in(namespace(), "ethtool -K " + device + " tx " + to));
    }

    Path namespace() {
      return Path.of("/proc", Long.toString(pid), "ns/net");
    }
  }

  AttachedState {
    hosts = List.copyOf(hosts);
    processes = List.copyOf(processes);
    // Older files lack these fields.
    caches = caches == null ? Map.of() : Map.copyOf(caches);
    interfacesDown = interfacesDown == null ? List.of() : List.copyOf(interfacesDown);
    routed = routed == null ? List.of() : List.copyOf(routed);
    diversions = diversions == null ? List.of() : List.copyOf(diversions);
    numbers = numbers == null ? Map.of() : Map.copyOf(numbers);
    undo = undo == null ? List.of() : List.copyOf(undo);
  }

  /** Before anything is built or started. */
  static AttachedState planned(Discovery discovery, Path ovsDirectory, Shell shell) {
    return new AttachedState(
        RunningProcess.of("attach", ProcessHandle.current().pid()),
        ovsDirectory.toAbsolutePath().normalize(),
        discovery.usedHosts().stream().map(each -> HostEnd.of(each, shell)).toList(),
        List.of(),
        false,
        List.of(),
        Map.of(),
        discovery.routed(),
        List.of(),
        discovery.fabric().switches().stream()
            .collect(
                Collectors.toMap(Switch::name, each -> discovery.found().numbers(each.name()))),
        List.of());
  }

  AttachedState with(Diversion diversion) {
    List<Diversion> all = new ArrayList<>(diversions);
    all.add(diversion);
    return new AttachedState(
        owner,
        ovsDirectory,
        hosts,
        processes,
        ready,
        interfacesDown,
        caches,
        routed,
        all,
        numbers,
        undo);
  }

  AttachedState with(Undo step) {
    List<Undo> all = new ArrayList<>(undo);
    all.add(step);
    return new AttachedState(
        owner,
        ovsDirectory,
        hosts,
        processes,
        ready,
        interfacesDown,
        caches,
        routed,
        diversions,
        numbers,
        all);
  }

  AttachedState with(HostEnd host) {
    List<HostEnd> all = new ArrayList<>(hosts);
    all.add(host);
    return new AttachedState(
        owner,
        ovsDirectory,
        all,
        processes,
        ready,
        interfacesDown,
        caches,
        routed,
        diversions,
        numbers,
        undo);
  }

  AttachedState readyNow(Map<String, CachedPorts> chosen) {
    return new AttachedState(
        owner,
        ovsDirectory,
        hosts,
        processes,
        true,
        interfacesDown,
        chosen,
        routed,
        diversions,
        numbers,
        undo);
  }

  /** Notes the interfaces that faults have taken down. */
  AttachedState withDown(List<String> interfaces) {
    return new AttachedState(
        owner,
        ovsDirectory,
        hosts,
        processes,
        ready,
        interfaces,
        caches,
        routed,
        diversions,
        numbers,
        undo);
  }

  /** Adds a process or replaces the one of the same name. */
  AttachedState with(RunningProcess process) {
    List<RunningProcess> all = new ArrayList<>(processes);
    all.removeIf(each -> each.name().equals(process.name()));
    all.add(process);
    return new AttachedState(
        owner,
        ovsDirectory,
        hosts,
        all,
        ready,
        interfacesDown,
        caches,
        routed,
        diversions,
        numbers,
        undo);
  }

  void write(Path directory) {
    try {
      JsonText.write(directory.resolve(FILE), this);
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
  }

  static boolean exists(Path directory) {
    return Files.isRegularFile(directory.resolve(FILE));
  }

  static AttachedState read(Path directory) {
    Path file = directory.resolve(FILE);
    try {
      return JsonRecords.of(AttachedState.class, JsonText.read(file));
    } catch (IOException e) {
      throw new TopologyException("nothing is attached in " + directory, e);
    } catch (IllegalArgumentException e) {
      throw new TopologyException(file + ": " + e.getMessage(), e);
    }
  }
}
