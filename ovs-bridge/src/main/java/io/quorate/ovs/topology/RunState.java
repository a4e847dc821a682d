package io.quorate.ovs.topology;

import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.machines.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Lists what a live fabric consists of. It is written first and deleted last.
 *
 * @param directLinks the names of links that are direct although {@code links} is emulated
 * @param captured true if the links write a capture; older files lack it
 * @param ready true once everything is built
 * @param interfaces each as {@code namespace/interface}; after a reload, the numbers of the link
 *     process's ends may differ
 */
record RunState(
    String fabric,
    LinkMode links,
    List<String> directLinks,
    PortType portType,
    DatapathKind datapath,
    int socketBufferBytes,
    long seed,
    @Nullable Boolean captured,
    boolean ready,
    List<String> namespaces,
    List<String> interfaces,
    List<RunningProcess> processes) {

  private static final long FORMAT = 1;

  /** Only for {@link LinkMode#ON_DEMAND}, which release 0.5.0 does not know. */
  private static final long FORMAT_ON_DEMAND = 2;

  /** Only with {@link #directLinks}, which release 0.8.0 does not know. */
  private static final long FORMAT_PARTLY_DIRECT = 3;

  RunState {
    directLinks = List.copyOf(Objects.requireNonNullElse(directLinks, List.of()));
    datapath = Objects.requireNonNullElse(datapath, DatapathKind.USERSPACE); // Older files lack it.
    namespaces = List.copyOf(namespaces);
    interfaces = List.copyOf(interfaces);
    processes = List.copyOf(processes);
  }

  static RunState planned(
      Fabric fabric, Path directory, UpOptions options, List<String> directLinks) {
    return new RunState(
            fabric.name(),
            options.links(),
            directLinks,
            options.portType(),
            options.datapath().resolve(fabric, options.portType()),
            options.socketBufferBytes(),
            options.seed(),
            options.capture() != null,
            false,
            List.of(),
            List.of(),
            List.of())
        .describing(fabric, directory);
  }

  /** With the namespaces and interfaces of a description. */
  RunState describing(Fabric description, Path directory) {
    LiveNames names = new LiveNames(description, directory);
    Part part = new AgentFiles(directory).part();
    List<String> spaces = new ArrayList<>(names.namespaces());
    description.hosts().stream()
        .filter(host -> !part.has(host.name()))
        .forEach(host -> spaces.remove(names.hostNamespace(host.name())));
    if (links == LinkMode.DIRECT) {
      spaces.remove(names.linkNamespace());
    }
    List<String> ends = new ArrayList<>();
    for (VethPair wire :
        new VethPairs(description, part, names, links, directLinks, new Shell(directory)).wires()) {
      ends.add(wire.namespaceA() + "/" + wire.a());
      ends.add(wire.namespaceB() + "/" + wire.b());
    }
    return new RunState(
        fabric,
        links,
        directLinks,
        portType,
        datapath,
        socketBufferBytes,
        seed,
        captured,
        ready,
        spaces,
        ends,
        processes);
  }

  RunState readyNow() {
    return with(links, directLinks, true);
  }

  /** While all links are being replaced with emulated ones. */
  RunState emulating() {
    return with(LinkMode.EMULATED, List.of(), false);
  }

  private RunState with(LinkMode mode, List<String> direct, boolean isReady) {
    return new RunState(
        fabric,
        mode,
        direct,
        portType,
        datapath,
        socketBufferBytes,
        seed,
        captured,
        isReady,
        namespaces,
        interfaces,
        processes);
  }

  /** Adds a process or replaces the one of the same name. */
  RunState with(RunningProcess process) {
    List<RunningProcess> all = new ArrayList<>(without(process.name()).processes);
    all.add(process);
    return withProcesses(all);
  }

  RunState without(String process) {
    return withProcesses(processes.stream().filter(each -> !each.name().equals(process)).toList());
  }

  private RunState withProcesses(List<RunningProcess> all) {
    return new RunState(
        fabric,
        links,
        directLinks,
        portType,
        datapath,
        socketBufferBytes,
        seed,
        captured,
        ready,
        namespaces,
        interfaces,
        all);
  }

  Optional<RunningProcess> process(String name) {
    return processes.stream().filter(each -> each.name().equals(name)).findFirst();
  }

  void write(Path directory) {
    long format = links == LinkMode.ON_DEMAND ? FORMAT_ON_DEMAND : FORMAT;
    Map<String, @Nullable Object> document = new LinkedHashMap<>();
    document.put("format", directLinks.isEmpty() ? format : FORMAT_PARTLY_DIRECT);
    document.putAll(JsonRecords.fields(this));
    if (directLinks.isEmpty()) {
      document.remove("directLinks");
    }
    try {
      JsonText.write(RunFile.STATE.in(directory), document);
    } catch (IOException e) {
      throw new TopologyException("cannot write to " + directory + ": " + e.getMessage(), e);
    }
  }

  static boolean exists(Path directory) {
    return Files.isRegularFile(RunFile.STATE.in(directory));
  }

  static RunState read(Path directory) {
    Path file = RunFile.STATE.in(directory);
    try {
      JsonObject fields = JsonText.read(file);
      long format = fields.number("format");
      if (format < FORMAT || format > FORMAT_PARTLY_DIRECT) {
        throw new IllegalArgumentException(
            "format %s, but this version reads formats %s to %s"
                .formatted(format, FORMAT, FORMAT_PARTLY_DIRECT));
      }
      return JsonRecords.of(RunState.class, fields);
    } catch (IOException e) {
      throw new TopologyException(
          "no live fabric in " + directory + "; quorate live up FABRIC builds one", e);
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new TopologyException(file + ": " + e.getMessage(), e);
    }
  }
}
