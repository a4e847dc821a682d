package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.flow.VxlanPort;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What must be removed and added to turn a running network into a changed one. A link whose
 * settings or ports differ is replaced, and so is a host whose settings or links differ. A switch
 * stays as long as its name does.
 */
public record TopologyChange(Fabric before, Fabric after, Parts removed, Parts added) {

  /** Parts of one description, in its order. */
  public record Parts(List<Switch> switches, List<Host> hosts, List<Link> links) {
    public boolean isEmpty() {
      return switches.isEmpty() && hosts.isEmpty() && links.isEmpty();
    }

    /** Like {@code host h1}; a host's links are not listed. */
    public List<String> describe() {
      List<String> words = new ArrayList<>();
      switches.forEach(each -> words.add("switch " + each.name()));
      hosts.forEach(each -> words.add("host " + each.name()));
      Set<String> names = new LinkedHashSet<>(hosts.stream().map(Host::name).toList());
      links.stream()
          .filter(link -> !names.contains(link.a()) && !names.contains(link.b()))
          .forEach(link -> words.add("link " + link.name()));
      return words;
    }
  }

  private record End(int port, @Nullable VxlanPort tunnel) {}

  /** The host is set for a host's link. */
  private record Wire(Link link, End a, End b, @Nullable Host host) {}

  /** Throws {@link BadFile} for a change that needs a new start. */
  public static TopologyChange between(Fabric before, Fabric after) {
    Map<String, List<Wire>> old = wires(before);
    Map<String, List<Wire>> next = wires(after);
    TopologyChange change =
        new TopologyChange(
            before, after, missing(before, old, after, next), missing(after, next, before, old));
    if (before.mtuBytes() != after.mtuBytes()) {
      throw refusal(after, "the MTU of a running fabric cannot change");
    }
    if (before.countsOnlyLinks() != after.countsOnlyLinks()) {
      throw refusal(after, "the key \"paths\" of a running fabric cannot change");
    }
    if (!change.isEmpty() && (before.hasPaxos() || after.hasPaxos())) {
      throw refusal(after, "switches, hosts and links cannot change while Paxos runs");
    }
    if (!change.isEmpty() && (before.sampling() != null || after.sampling() != null)) {
      throw refusal(after, "switches, hosts and links cannot change in a fabric with sampling");
    }
    return change;
  }

  private static BadFile refusal(Fabric changed, String why) {
    return BadFile.whole(changed.name(), why, "start the changed fabric anew");
  }

  public boolean isEmpty() {
    return removed.isEmpty() && added.isEmpty();
  }

  /** What stays or goes together: the links of each host, and each link between switches. */
  private static Map<String, List<Wire>> wires(Fabric fabric) {
    LinkPorts plugs = new LinkPorts(fabric);
    Map<String, Switch> switches = byName(fabric.switches(), Switch::name);
    Map<String, Host> hosts = byName(fabric.hosts(), Host::name);
    Map<String, List<Wire>> wires = new LinkedHashMap<>();
    for (Link link : fabric.links()) {
      Host host = hosts.getOrDefault(link.a(), hosts.get(link.b()));
      End a = end(switches.get(link.a()), plugs.port(link, link.a()));
      End b = end(switches.get(link.b()), plugs.port(link, link.b()));
      String owner = host == null ? "link " + link.name() : host.name();
      wires.computeIfAbsent(owner, _ -> new ArrayList<>()).add(new Wire(link, a, b, host));
    }
    return wires;
  }

  private static End end(@Nullable Switch node, int port) {
    return new End(port, node == null ? null : node.tunnel(port));
  }

  /** The parts of one fabric that the other does not have in the same form. */
  private static Parts missing(
      Fabric one, Map<String, List<Wire>> its, Fabric other, Map<String, List<Wire>> others) {
    Set<String> switches = byName(other.switches(), Switch::name).keySet();
    Set<Link> links = new LinkedHashSet<>();
    its.forEach((owner, wires) -> {
      if (!wires.equals(others.get(owner))) {
        wires.forEach(wire -> links.add(wire.link()));
      }
    });
    return new Parts(
        one.switches().stream().filter(each -> !switches.contains(each.name())).toList(),
        one.hosts().stream()
            .filter(each -> !Objects.equals(its.get(each.name()), others.get(each.name())))
            .toList(),
        one.links().stream().filter(links::contains).toList());
  }

  private static <T> Map<String, T> byName(List<T> all, Function<T, String> name) {
    Map<String, T> named = new LinkedHashMap<>();
    all.forEach(each -> named.put(name.apply(each), each));
    return named;
  }
}
