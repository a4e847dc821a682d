package io.quorate.control.apps;

import io.quorate.base.json.JsonKey;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.random.TextDigest;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gateway switch of a router that has a gateway port or a port in a physical network. A move
 * ends translated connections, so the router stays until another switch is better: one that is not
 * lost, and then one that lacks fewer of the router's networks.
 */
record GatewayChoice(@JsonKey("switch") String switchName) {

  private static final String PREFIX = "gateways/";

  /** Its ids are those of routers. */
  static final Index BY_SWITCH = Index.of("gateways", "switch");

  private record Candidate(String name, boolean lost, Uplinks uplinks) {

    long lacks(List<TenantNetwork> networks) {
      return networks.stream().filter(network -> !reaches(network)).count();
    }

    private boolean reaches(TenantNetwork network) {
      InterfaceRecord physical = uplinks.physical().get(network.physicalNetwork());
      return network.isPhysical() ? physical != null && physical.up() : uplinks.tunnel() > 0;
    }
  }

  /** Empty if the router has none. */
  static String switchOf(RecordSet records, String routerId) {
    return records
        .find(GatewayChoice.class, PREFIX + routerId)
        .map(GatewayChoice::switchName)
        .orElse("");
  }

  /** Chooses anew for the routers that a changed record may affect. */
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  static void follow(String key, @Nullable String before, Edit edit) {
    Set<String> routers = new TreeSet<>();
    Stream<String> values = Stream.of(before, edit.get(key)).filter(Objects::nonNull);
    if (key.startsWith(Stored.PORTS)) {
      values
          .flatMap(json -> RecordSet.parse(Stored.PortFields.class, json).routerId().stream())
          .forEach(routers::add);
    } else if (key.startsWith(Stored.NETWORKS)) {
      Stored.ports(edit, Stored.ROUTER_PORTS_BY_NETWORK, key.substring(Stored.NETWORKS.length()))
          .forEach(port -> port.routerId().ifPresent(routers::add));
    } else if (key.startsWith(SwitchRecord.PREFIX)
        || key.startsWith(Stored.PHYSICAL_PORTS)
        || (key.startsWith(InterfaceRecord.PREFIX) && values.anyMatch(it -> isUplink(it, edit)))) {
      edit.under(Stored.ROUTERS)
          .keySet()
          .forEach(router -> routers.add(router.substring(Stored.ROUTERS.length())));
    }
    if (!routers.isEmpty()) {
      List<Candidate> candidates =
          edit.under(SwitchRecord.PREFIX).values().stream()
              .map(json -> RecordSet.parse(SwitchRecord.class, json))
              .map(each -> new Candidate(each.name(), each.lost(), Uplinks.read(edit, each.name())))
              .toList();
      routers.forEach(id -> choose(id, candidates, edit));
    }
  }

  private static boolean isUplink(String interfaceJson, RecordSet records) {
    InterfaceRecord plugged = RecordSet.parse(InterfaceRecord.class, interfaceJson);
    return plugged.tunnel()
        || !records.ids(Stored.PHYSICAL_PORTS_BY_INTERFACE, plugged.name()).isEmpty();
  }

  private static void choose(String routerId, List<Candidate> candidates, Edit edit) {
    List<Stored.PortFields> ports =
        Stored.ports(edit, Stored.ROUTER_PORTS_BY_ROUTER, routerId).toList();
    List<TenantNetwork> networks =
        ports.stream()
            .flatMap(port -> TenantNetwork.read(edit, port.networkId()).stream())
            .toList();
    boolean needed =
        ports.stream().anyMatch(Stored.PortFields::isGateway)
            || networks.stream().anyMatch(TenantNetwork::isPhysical);
    String held = switchOf(edit, routerId);
    Optional<String> best =
        candidates.stream()
            .filter(_ -> needed)
            .min(
                Comparator.comparing(Candidate::lost)
                    .thenComparingLong(each -> each.lacks(networks))
                    .thenComparing(each -> !each.name().equals(held))
                    .thenComparingLong(each -> TextDigest.of(routerId + " " + each.name())))
            .map(Candidate::name);
    if (best.isEmpty()) {
      edit.remove(PREFIX + routerId);
    } else if (!best.get().equals(held)) {
      edit.put(PREFIX + routerId, new GatewayChoice(best.get()));
    }
  }
}
