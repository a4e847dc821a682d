package io.quorate.cli;

import io.quorate.base.json.JsonObject;
import io.quorate.operations.lab.LabHost;
import io.quorate.operations.lab.LabSwitch;
import io.quorate.operations.lab.SwitchLab;

/** Creates tenants by the web API, with hosts in a {@link SwitchLab}. */
final class DemoTenants {

  /** The ids of a network, of the router that leads outside, and of the ports' security group. */
  record Tenant(String name, String network, String router, String group) {}

  /** A host and the id of its port. */
  record Guest(LabHost host, String port, String mac) {}

  private final SwitchLab lab;
  private final ControlClient api;
  private final String outside;

  /** Creates the external network. */
  DemoTenants(SwitchLab lab, ControlClient api) {
    this.lab = lab;
    this.api = api;
    api.create(
        "physical_port",
        """
        "physical_network": "outside", "interface": "%s"
        """
            .formatted(LabSwitch.OUTSIDE_DEVICE));
    outside =
        id(
            "network",
            """
            "name": "outside", "router:external": true,
            "provider:network_type": "flat", "provider:physical_network": "outside"
            """);
    id(
        "subnet",
        """
        "name": "outside", "network_id": "%s", "cidr": "203.0.113.0/24", "ip_version": 4,
        "gateway_ip": "%s", "enable_dhcp": false,
        "allocation_pools": [{"start": "203.0.113.100", "end": "203.0.113.199"}]
        """,
        outside,
        SwitchLab.OUTSIDE_ADDRESS);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency.
  private String id(String resource, String members, Object... values) {
    return api.create(resource, members.formatted(values)).text("id");
  }

  /** Every tenant has 10.1.0.0/16, and a security group that lets in all IPv4. */
  Tenant add(String name) {
    String named = "\"name\": \"%s\", \"project_id\": \"%<s\"".formatted(name);
    String network = id("network", named);
    String subnet =
        id(
            "subnet",
            "%s, \"network_id\": \"%s\", \"cidr\": \"10.1.0.0/16\", \"ip_version\": 4",
            named,
            network);
    String router =
        id("router", "%s, \"external_gateway_info\": {\"network_id\": \"%s\"}", named, outside);
    api.call(
        "PUT",
        "routers/" + router + "/add_router_interface",
        "{\"subnet_id\": \"" + subnet + "\"}");
    String group = id("security_group", named);
    id(
        "security_group_rule",
        "\"project_id\": \"%s\", \"security_group_id\": \"%s\", \"direction\": \"ingress\"",
        name,
        group);
    return new Tenant(name, network, router, group);
  }

  /** A port with an address, and a host of the same name that is plugged in but has no lease. */
  Guest plug(Tenant tenant, String name, String address, LabSwitch at) {
    JsonObject port =
        api.create(
            "port",
            """
            "name": "%s", "project_id": "%s", "network_id": "%s",
            "fixed_ips": [{"ip_address": "%s"}], "security_groups": ["%s"]
            """
                .formatted(name, tenant.name(), tenant.network(), address, tenant.group()));
    Guest guest = new Guest(lab.addHost(name), port.text("id"), port.text("mac_address"));
    guest.host().wire(at, guest.mac());
    guest.host().plug(name);
    return guest;
  }

  /** Returns the id of a new floating address. */
  String addFloating(Tenant tenant, String address, Guest guest) {
    return id(
        "floatingip",
        """
        "project_id": "%s", "floating_network_id": "%s", "floating_ip_address": "%s", "port_id": "%s"
        """,
        tenant.name(),
        outside,
        address,
        guest.port());
  }
}
