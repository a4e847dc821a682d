package io.quorate.ovs.topology;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.TopologyChange;
import io.quorate.fabric.TopologyChange.Parts;
import io.quorate.ovs.link.LinkControl;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Removes and adds the namespaces, bridges, ports and veth pairs of a running plain network. */
public final class Rewiring {

  /** A port of a switch that stays. */
  private record Plug(Switch at, Switch.Port port) {}

  private final LiveFabric before;
  private final TopologyChange change;
  private final Shell shell;

  /** Changes nothing yet; throws if a name that the change needs is not available. */
  public Rewiring(LiveFabric before, TopologyChange change) {
    this.before = before;
    this.change = change;
    this.shell = new Shell(before.runDirectory());
    requireSameNames(before.names(), before.as(change.after()).names());
    List<String> needed = new ArrayList<>(namespaces(change.added()));
    needed.removeAll(namespaces(change.removed()));
    Namespaces.refuseTaken(shell, needed);
  }

  /** A name that is too long for an interface is replaced by the switch's place in the file. */
  private void requireSameNames(LiveNames old, LiveNames next) {
    for (Switch each : change.after().switches()) {
      if (change.added().switches().contains(each)) {
        continue;
      }
      Map<Integer, String> ports = old.ports(each.name());
      boolean same =
          old.bridge(each.name()).equals(next.bridge(each.name()))
              && next.ports(each.name()).entrySet().stream()
                  .allMatch(e -> ports.getOrDefault(e.getKey(), e.getValue()).equals(e.getValue()));
      if (!same) {
        throw BadFile.whole(
            change.after().name(),
            "the bridge or a port of switch " + each.name() + " would get another name",
            "keep its place in the list of switches, or use live down and live up");
      }
    }
  }

  /**
   * Runs the controller's reload. Ports whose number passes to another link are down from then on,
   * so that their old neighbours never meet the entries for the new ones.
   */
  public <T> T withReusedPortsDown(Supplier<T> reload) {
    Set<List<Object>> wanted = new LinkedHashSet<>();
    plugs(change.after(), change.added())
        .forEach(each -> wanted.add(List.of(each.at().name(), each.port().number())));
    List<Plug> reused =
        plugs(change.before(), change.removed()).stream()
            .filter(each -> wanted.contains(List.of(each.at().name(), each.port().number())))
            .toList();
    reused.forEach(each -> set(each, "down"));
    boolean done = false;
    try {
      T result = reload.get();
      done = true;
      return result;
    } finally {
      if (!done) {
        reused.forEach(each -> set(each, "up"));
      }
    }
  }

  private void set(Plug plug, String state) {
    String port = before.names().port(plug.at().name(), plug.port().number());
    shell.run("ip", "-n", before.names().switchNamespace(), "link", "set", port, state);
  }

  /** Stores the changed description and builds it. Processes on removed hosts are killed. */
  public LiveFabric apply() {
    LiveFabric after = before.describeAs(change.after());
    if (change.isEmpty()) {
      return after;
    }
    try {
      remove(change.removed());
      after.noteTopology();
      add(after, change.added());
    } catch (TopologyException e) {
      throw new TopologyException(
          e.getMessage() + "; the fabric is incomplete, so use live down and live up", e);
    }
    return after;
  }

  private void remove(Parts parts) {
    plugs(change.before(), parts).forEach(e -> before.bridges().deletePort(e.at(), e.port()));
    parts.switches().forEach(before.bridges()::delete);
    before.bonds().delete(parts.hosts());
    before.wiring().remove(parts);
    for (String namespace : namespaces(parts)) {
      shell
          .run("ip", "netns", "pids", namespace)
          .lines()
          .forEach(pid -> RunningProcess.of(namespace, Long.parseLong(pid)).end(false));
      Namespaces.delete(shell, namespace);
    }
  }

  private void add(LiveFabric after, Parts parts) {
    if (!parts.hosts().isEmpty()) {
      Namespaces.create(shell, after.runDirectory(), namespaces(parts));
    }
    if (after.links().present() == LinkMode.DIRECT) {
      after.wiring().lay(parts, 0);
    } else {
      try (LinkControl links = after.linkControl()) {
        after.wiring().lay(parts, links.detachRemoved());
        links.attachAdded();
      }
    }
    if (!parts.switches().isEmpty()) {
      after.bridges().create(parts.switches());
      after.giveSockets();
    }
    plugs(change.after(), parts).forEach(e -> after.bridges().addPort(e.at(), e.port()));
    after.bonds().install(parts.hosts());
    after.bridges().verify(change.after().switches());
    after.enlargeBuffers();
    after.bridges().awaitBfd();
  }

  private List<String> namespaces(Parts parts) {
    return parts.hosts().stream().map(each -> before.names().hostNamespace(each.name())).toList();
  }

  /** The ports of the parts' links at the fabric's other switches. */
  private static List<Plug> plugs(Fabric fabric, Parts parts) {
    LinkPorts ports = new LinkPorts(fabric);
    Set<Link> links = new LinkedHashSet<>(parts.links());
    return fabric.switches().stream()
        .filter(each -> !parts.switches().contains(each))
        .flatMap(each -> each.ports().stream().map(port -> new Plug(each, port)))
        .filter(each -> links.contains(ports.link(each.at().name(), each.port().number())))
        .toList();
  }
}
