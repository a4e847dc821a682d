package io.quorate.control.apps;

import static java.util.Objects.requireNonNull;

import io.quorate.base.random.TextDigest;
import io.quorate.control.core.Upkeep;
import io.quorate.control.inventory.Binding;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses gateway switches. The best has the router's networks, and then reaches most of its ports.
 * A move ends translated connections, so a router stays until another switch is better.
 *
 * <p>No router is ever on two switches: the next one gets it only when the former has confirmed
 * tables without it, or when the {@link Witnesses} have fenced that one.
 */
final class GatewayMoves {
  /** Far fewer than a commit holds. The writes cause the next review. */
  private static final int WRITES_MAX = 1_000;

  /** The last two switches both seem isolated when one restarts, until their session is back. */
  private static final Duration ISOLATION = Duration.ofSeconds(2);

  private static final List<String> OF_GATEWAYS =
      List.of(
          SwitchRecord.PREFIX,
          Ownership.PREFIX,
          TunnelWatch.PREFIX,
          GatewayChoice.PREFIX,
          Stored.PHYSICAL_PORTS,
          Stored.NETWORKS);

  private record Candidate(SwitchState state, Uplinks uplinks) {
    String name() {
      return state.name();
    }

    boolean isIsolated() {
      return state.watch().isolated();
    }

    long lacks(List<TenantNetwork> networks) {
      return networks.stream()
          .filter(each -> each.isPhysical() ? !has(each.physicalNetwork()) : uplinks.tunnel() == 0)
          .count();
    }

    private boolean has(String physicalNetwork) {
      InterfaceRecord physical = uplinks.physical().get(physicalNetwork);
      return physical != null && physical.up();
    }

    /** True if the other may be the better one for some router. */
    boolean mayYieldTo(Candidate other) {
      return isIsolated()
          || (uplinks.tunnel() == 0 && other.uplinks.tunnel() > 0)
          || other.uplinks.physical().keySet().stream().anyMatch(it -> other.has(it) && !has(it));
    }
  }

  private final Edit edit;
  private final Map<String, Candidate> switches = new TreeMap<>();
  private final List<Candidate> available;
  private int writes;

  GatewayMoves(Edit edit) {
    this.edit = edit;
    SwitchState.all(edit)
        .forEach(
            (name, state) -> switches.put(name, new Candidate(state, Uplinks.read(edit, name))));
    available = switches.values().stream().filter(each -> each.state.isAvailable()).toList();
  }

  /** True if a changed record may move a router, or change a witness. */
  static boolean concerns(String key, RecordSet records) {
    if (key.startsWith(InterfaceRecord.PREFIX)) {
      return records
          .find(InterfaceRecord.class, key)
          .map(it -> it.ifaceId().isEmpty())
          .orElse(true);
    }
    if (key.startsWith(PortRecord.PREFIX)) {
      return records.find(PortRecord.class, key).flatMap(PortRecord::routerId).isPresent();
    }
    if (key.startsWith(Binding.PREFIX)) {
      return !records.ids(TunnelWatch.BY_ISOLATED, "true").isEmpty();
    }
    return OF_GATEWAYS.stream().anyMatch(key::startsWith);
  }

  /** Empty if no switch is available. */
  String firstFor(String routerId) {
    return best(routerId, "", available);
  }

  /** Takes the next step for every router that should move. */
  void review(Upkeep.Means means) {
    if (available.isEmpty()) {
      return;
    }
    List<Candidate> settled =
        available.stream()
            .filter(
                each -> !each.isIsolated() || means.hasLasted("alone " + each.name(), ISOLATION))
            .toList();
    for (String gone : holders()) {
      if (!switches.containsKey(gone)) {
        routersOf(GatewayChoice.BY_SWITCH, gone).forEach(router -> give(router, ""));
      }
    }
    for (Candidate holder : switches.values()) {
      int before = writes;
      if (holder.state.isOut()) {
        routersOf(GatewayChoice.BY_SWITCH, holder.name()).forEach(router -> give(router, ""));
      } else {
        routersOf(GatewayChoice.LEAVING, holder.name())
            .filter(router -> holder.state.hasConfirmed(requireNonNull(choice(router).leaving())))
            .forEach(router -> give(router, holder.name()));
      }
      if (writes > before) {
        means.report(
            "switch %s has handed over %s of its routers"
                .formatted(holder.name(), writes - before));
      }
      if (holder.state.hasConfirmed(0) && settled.stream().anyMatch(holder::mayYieldTo)) {
        beginMoves(holder, settled, means);
      }
    }
  }

  private void beginMoves(Candidate holder, List<Candidate> others, Upkeep.Means means) {
    List<Candidate> rivals = Stream.concat(Stream.of(holder), others.stream()).toList();
    routersOf(GatewayChoice.BY_SWITCH, holder.name())
        .filter(router -> choice(router).leaving() == null)
        .filter(router -> !best(router, holder.name(), rivals).equals(holder.name()))
        .forEach(router -> write(router, new GatewayChoice(holder.name(), means.ticket())));
  }

  /** The names in the choices, from the index's keys alone. A deleted switch may be among them. */
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  private Set<String> holders() {
    String any = GatewayChoice.BY_SWITCH.prefix("");
    int start = any.length() - 1;
    Set<String> names = new TreeSet<>();
    edit.under(any.substring(0, start))
        .keySet()
        .forEach(key -> names.add(key.substring(start, key.indexOf('/', start))));
    return names;
  }

  /** Ends when the review has written enough. */
  private Stream<String> routersOf(Index index, String switchName) {
    return edit.ids(index, switchName).stream().takeWhile(_ -> writes < WRITES_MAX);
  }

  private GatewayChoice choice(String routerId) {
    return edit.find(GatewayChoice.class, GatewayChoice.PREFIX + routerId).orElseThrow();
  }

  private void give(String routerId, String former) {
    write(routerId, new GatewayChoice(best(routerId, former, available), null));
  }

  private void write(String routerId, GatewayChoice choice) {
    writes++;
    edit.put(GatewayChoice.PREFIX + routerId, choice);
  }

  private String best(String routerId, String held, List<Candidate> candidates) {
    List<TenantNetwork> networks =
        Stored.ports(edit, Stored.ROUTER_PORTS_BY_ROUTER, routerId)
            .flatMap(port -> TenantNetwork.read(edit, port.networkId()).stream())
            .toList();
    Map<String, Long> ports =
        candidates.stream().anyMatch(Candidate::isIsolated)
            ? portsByIsland(networks)
            : new TreeMap<>();
    return candidates.stream()
        .min(
            Comparator.comparingLong((Candidate each) -> each.lacks(networks))
                .thenComparingLong(each -> -ports.getOrDefault(islandOf(each.name()), 0L))
                .thenComparing(Candidate::isIsolated)
                .thenComparing(each -> !each.name().equals(held))
                .thenComparingLong(each -> TextDigest.of(routerId + " " + each.name())))
        .map(Candidate::name)
        .orElse("");
  }

  /** Counts the ports that need tunnels to reach their gateway. */
  private Map<String, Long> portsByIsland(List<TenantNetwork> networks) {
    Map<String, Long> counts = new TreeMap<>();
    networks.stream()
        .filter(network -> !network.isPhysical())
        .flatMap(network -> edit.ids(Stored.PORTS_BY_NETWORK, network.id()).stream())
        .flatMap(id -> edit.find(Binding.class, Binding.key(id)).stream())
        .forEach(each -> counts.merge(islandOf(each.switchName()), 1L, Long::sum));
    return counts;
  }

  /** An isolated switch is an island of its own name; all others share one without a name. */
  private String islandOf(String switchName) {
    Candidate found = switches.get(switchName);
    return found != null && found.isIsolated() ? switchName : "";
  }
}
