package io.quorate.ovs.topology;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Lists what an attachment creates. It is written first and deleted last, so that a crash leaves
 * nothing unaccounted for.
 *
 * @param cached by switch, the ports of its links that get an XDP cache; empty for no cache
 */
record AttachedState(
    RunningProcess owner,
    Path ovsDirectory,
    List<HostEnd> hosts,
    List<RunningProcess> processes,
    boolean ready,
    List<String> interfacesDown,
    Map<String, List<String>> cached) {

  static final String FILE = "attached.json";

  /** A host's shell and interface; {@code offload} is the original checksum setting. */
  record HostEnd(String name, long pid, long startTicks, String device, boolean offload) {
    RunningProcess process() {
      return new RunningProcess(name, pid, startTicks);
    }

    HostEnd offloaded() {
      return new HostEnd(name, pid, startTicks, device, true);
    }

    Path namespace() {
      return Path.of("/proc", Long.toString(pid), "ns/net");
    }
  }

  AttachedState {
    hosts = List.copyOf(hosts);
    processes = List.copyOf(processes);
    cached = cached == null ? Map.of() : Map.copyOf(cached);
    interfacesDown =
        interfacesDown == null
            ? List.of()
            : List.copyOf(interfacesDown); // Older files lack the field.
  }

  AttachedState readyNow() {
    return new AttachedState(owner, ovsDirectory, hosts, processes, true, interfacesDown, cached);
  }

  /** Notes the interfaces that faults have taken down. */
  AttachedState withDown(List<String> interfaces) {
    return new AttachedState(owner, ovsDirectory, hosts, processes, ready, interfaces, cached);
  }

  /** Adds a process or replaces the one of the same name. */
  AttachedState with(RunningProcess process) {
    List<RunningProcess> all = new ArrayList<>(processes);
    all.removeIf(each -> each.name().equals(process.name()));
    all.add(process);
    return new AttachedState(owner, ovsDirectory, hosts, all, ready, interfacesDown, cached);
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
