package io.quorate.fabric.switchapp;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.flow.VxlanPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The current state of the whole fabric, as one app sees it. Valid during one call. */
public sealed class FabricView permits SwitchView {

  /** The Ethernet address with which every switch acts as gateway and as server. */
  public static final Mac MAC = new Mac(0x027b_0000_0001L);

  private record Call(String store, Object function, @Nullable Object argument) {}

  private final Snapshot snapshot;
  private final Scene scene;
  private final String app;

  FabricView(Snapshot snapshot, Scene scene, String app) {
    this.scene = scene;
    this.snapshot = snapshot;
    this.app = app;
  }

  /** The fabric as its file describes it. */
  public Fabric fabric() {
    return scene.fabric();
  }

  /** The links that are up, the one that has been up longest first. */
  public List<Link> liveLinks() {
    return scene.liveLinks();
  }

  /** The ports of all switches. */
  public List<Port> allPorts() {
    return scene.ports();
  }

  /**
   * Finds a port by the name of its host, as {@code SWITCH:NAME} or as {@code SWITCH:NUMBER}.
   *
   * @throws IllegalArgumentException if there is no such port
   */
  public Port port(String name) {
    return scene.port(name);
  }

  /** The settings of a VXLAN port; empty for any other port. */
  public Optional<VxlanPort> tunnel(Port port) {
    return fabric().switches().stream()
        .filter(each -> each.name().equals(port.switchName()))
        .findFirst()
        .map(each -> each.tunnel(port.number()));
  }

  /** The VLANs of all ports, ascending; only 0 in a network without VLANs. */
  public List<Integer> vlans() {
    return scene.vlans();
  }

  /** The hosts of all switches. A DHCP host appears once for each lease that it holds. */
  public List<Host> hosts() {
    return scene.hosts();
  }

  /**
   * Those of {@link #hosts()} that have one of these names.
   *
   * @throws IllegalArgumentException if the fabric has no host of such a name
   */
  public List<Host> hosts(Collection<String> names) {
    return scene.hosts(names);
  }

  /** The configurations of this type, of all apps in table order. Facts may depend on them. */
  public <C extends Record> List<C> configs(Class<C> type) {
    return snapshot.configs(type);
  }

  /**
   * The app's stored values, shared by all switches. Read-only. Code that only looks up keys
   * depends on those keys, not on the whole store.
   */
  public SortedMap<String, String> store() {
    return snapshot.store(app);
  }

  /** The stored values whose keys have a prefix. The caller does not depend on the others. */
  public SortedMap<String, String> stored(String prefix) {
    return snapshot.store(app).under(prefix);
  }

  /**
   * For the {@link SwitchApp#facts facts} of an app that others may wrap: what {@code factsOf}
   * gives for all stored values, unless the pipeline's app has a {@link SwitchApp#factsOf factsOf}
   * of its own, which publishes them one by one.
   */
  public List<Record> storedFacts(BiFunction<String, String, List<? extends Record>> factsOf) {
    List<Record> facts = new ArrayList<>();
    if (!snapshot.hasFactsOf(app)) {
      store().forEach((key, value) -> facts.addAll(factsOf.apply(key, value)));
    }
    return facts;
  }

  /** The values of the app's running timers. Read-only; entries must not depend on them. */
  public SortedMap<String, String> timers() {
    return snapshot.timers(app);
  }

  /** The {@linkplain SwitchApp#facts facts} of this type, from all apps in table order. */
  public <F extends Record> List<F> facts(Class<F> type) {
    return scene.facts().all(type);
  }

  /**
   * The facts of this type that have a component equal to the value, as in {@code
   * facts(AddressLease.class, ip)}. The caller does not depend on the other facts of the type.
   */
  public <F extends Record> List<F> facts(Class<F> type, Object component) {
    return scene.facts().with(type, component);
  }

  /**
   * A value that many switches or pieces need, such as a spanning tree. The controller computes it
   * once for each argument, and again when something that it read has changed. Those who use it run
   * again only if the new value is not equal to the old one.
   *
   * @param function pure; to be shared, it must capture nothing, like {@code Tree::of}
   */
  public <A, T> T shared(BiFunction<FabricView, A, T> function, A argument) {
    return scene.memo(
        new Call(snapshot.storeName(app), function, argument),
        () -> function.apply(new FabricView(snapshot, scene, app), argument));
  }
}
