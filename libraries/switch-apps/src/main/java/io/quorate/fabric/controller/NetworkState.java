package io.quorate.fabric.controller;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** What the controller knows besides the configuration: port states, stores and timers. */
final class NetworkState implements Snapshot.State {

  private record End(String node, String link) {}

  private final Fabric fabric;
  private final LinkPorts plugs;
  private final Store store;
  private final Set<End> down = new LinkedHashSet<>();

  /** The links that have been down, in the order of their last change. */
  private final List<String> changedLinks = new ArrayList<>();

  private final Map<String, ExpiringMap> stored = new LinkedHashMap<>();
  private final Map<String, ExpiringMap> timers = new LinkedHashMap<>();
  private final Map<String, Set<String>> unsaved = new LinkedHashMap<>();

  NetworkState(Fabric fabric, Store store) {
    this.fabric = fabric;
    this.plugs = new LinkPorts(fabric);
    this.store = store;
  }

  /** The same state for a changed fabric. It shares the stores and timers of the apps that stay. */
  NetworkState with(Fabric changed) {
    NetworkState next = new NetworkState(changed, store);
    down.stream().filter(end -> next.link(end).isPresent()).forEach(next.down::add);
    next.changedLinks.addAll(changedLinks);
    // A new link has been up for the shortest time, so it displaces none in a spanning tree.
    Set<Link> known = new LinkedHashSet<>(fabric.links());
    for (Link link : changed.links()) {
      if (!known.contains(link)) {
        next.changedLinks.remove(link.name());
        next.changedLinks.add(link.name());
      }
    }
    next.changedLinks.retainAll(changed.links().stream().map(Link::name).toList());
    next.unsaved.putAll(unsaved);
    for (App app : changed.apps().apps()) {
      next.stored.put(app.name(), storedOf(app.name()));
      next.timers.put(app.name(), timersOf(app.name()));
    }
    return next;
  }

  Fabric fabric() {
    return fabric;
  }

  /** Returns false if the state is not new or the fabric has no such port. */
  boolean setPort(String switchName, int number, boolean up) {
    Link link = plugs.link(switchName, number);
    if (link == null) {
      return false;
    }
    End end = new End(switchName, link.name());
    if (!(up ? down.remove(end) : down.add(end))) {
      return false;
    }
    changedLinks.remove(link.name());
    changedLinks.add(link.name());
    return true;
  }

  private Optional<Link> link(End end) {
    return fabric.links().stream().filter(link -> ends(link).contains(end)).findFirst();
  }

  private static List<End> ends(Link link) {
    return List.of(new End(link.a(), link.name()), new End(link.b(), link.name()));
  }

  @Override
  public List<Link> liveLinks() {
    return fabric.links().stream()
        .filter(link -> Collections.disjoint(down, ends(link)))
        .sorted(Comparator.comparingInt(link -> changedLinks.indexOf(link.name())))
        .toList();
  }

  @Override
  public SortedMap<String, String> store(String app) {
    return storedOf(app).values();
  }

  @Override
  public SortedMap<String, String> timers(String app) {
    return timersOf(app).values();
  }

  ExpiringMap storedOf(String app) {
    return stored.computeIfAbsent(app, _ -> new ExpiringMap(store.load(app)));
  }

  ExpiringMap timersOf(String app) {
    return timers.computeIfAbsent(app, _ -> new ExpiringMap(List.of()));
  }

  /** Saves what has become of these keys, and of those for which an earlier call has failed. */
  void save(String app, Collection<String> keys) {
    ExpiringMap items = storedOf(app);
    Set<String> changed = unsaved.computeIfAbsent(app, _ -> new TreeSet<>());
    changed.addAll(keys);
    store.change(
        app,
        changed.stream().map(items::item).filter(Objects::nonNull).toList(),
        changed.stream().filter(key -> items.item(key) == null).toList(),
        items::items);
    changed.clear();
  }
}
