package io.quorate.simulations.control;

import static io.quorate.fabric.report.Line.object;
import static io.quorate.simulations.control.RunScope.MS;

import java.util.List;
import java.util.Map;

/** Sets up the physical network and the external one, which all tenants share. */
record Administrator(RunScope scope, CommitLog log, ApiCalls api, long durationNs) {
  private static final List<String> TENANTS = List.of("blue", "red");
  private static final String ADMIN = "admin";
  private static final long ADMIN_PAUSE_NS = 100 * MS;

  /** Creates what the tenants share, step by step, and then lets them begin. */
  void administer() {
    if (scope.nowNs() >= durationNs) {
      return;
    }
    if (api.pending() == 0 && !requestShared()) {
      TENANTS.forEach(tenant -> new TenantRequests(scope, log, api, tenant).start(durationNs));
    } else {
      scope.simulator.after(ADMIN_PAUSE_NS, this::administer);
    }
  }

  /** Returns false if all exists. */
  private boolean requestShared() {
    String physical = TenantRequests.PHYSICAL_NETWORK;
    return createFirst(
            "physical_networks",
            object("name", physical, "vlan_ranges", List.of(object("start", 100, "end", 199))))
        || createFirst(
            "physical_ports",
            object("physical_network", physical, "interface", BridgeDatapath.UPLINK))
        || createFirst(
            "networks",
            object(
                "router:external",
                true,
                "provider:network_type",
                "flat",
                "provider:physical_network",
                physical))
        || createFirst(
            "subnets",
            object(
                "network_id",
                log.all("networks").getFirst().id(),
                "cidr",
                PhysicalNetwork.CIDR,
                "ip_version",
                4,
                "enable_dhcp",
                false));
  }

  private boolean createFirst(String collection, Map<String, Object> fields) {
    boolean isMissing = log.all(collection).isEmpty();
    if (isMissing) {
      api.create(collection, ADMIN, List.of(fields));
    }
    return isMissing;
  }
}
