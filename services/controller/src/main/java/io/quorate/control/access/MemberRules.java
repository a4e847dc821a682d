package io.quorate.control.access;

import static io.quorate.control.neutron.NeutronModule.FLOATING_IPS;
import static io.quorate.control.neutron.NeutronModule.NETWORKS;
import static io.quorate.control.neutron.NeutronModule.PORTS;
import static io.quorate.control.neutron.NeutronModule.ROUTERS;
import static io.quorate.control.neutron.NeutronModule.SECURITY_GROUPS;
import static io.quorate.control.neutron.NeutronModule.SECURITY_GROUP_RULES;
import static io.quorate.control.neutron.NeutronModule.SUBNETS;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which attributes of Neutron's resources a member may set, and what they may refer to. */
final class MemberRules {

  private static final String GATEWAY = "external_gateway_info";
  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

  private final Caller caller;
  private final RecordSet records;
  private final AttributeMap before;
  private final AttributeMap changes;

  /** For a new resource, {@code before} is empty. */
  MemberRules(Caller caller, RecordSet records, AttributeMap before, AttributeMap changes) {
    this.caller = caller;
    this.records = records;
    this.before = before;
    this.changes = changes;
  }

  /** True of the attributes that tell of switches and physical networks. */
  static boolean isHidden(String attribute) {
    return attribute.startsWith("provider:")
        || attribute.startsWith("quorate:")
        || (attribute.startsWith("binding:") && !attribute.equals("binding:vnic_type"))
        || List.of("distributed", "ha", "segment_id").contains(attribute);
  }

  void check(ResourceType type) {
    changes.keySet().stream().filter(MemberRules::isHidden).forEach(this::forAdministrators);
    if (type.equals(NETWORKS)) {
      forAdministrators("shared");
      forAdministrators("router:external");
    } else if (type.equals(PORTS)) {
      checkPort();
    } else if (type.equals(ROUTERS) && changes.has(GATEWAY)) {
      checkGateway(changes.object(GATEWAY));
    } else if (type.equals(FLOATING_IPS)) {
      forAdministrators("floating_ip_address");
      given("floating_network_id").ifPresent(id -> policy(NETWORKS).get(records, id));
      given("port_id").ifPresent(id -> policy(PORTS).getOwn(records, id));
    } else if (type.equals(SECURITY_GROUP_RULES)) {
      given("remote_group_id").ifPresent(id -> policy(SECURITY_GROUPS).get(records, id));
    }
  }

  private void checkPort() {
    if (changes.has(PortRecord.GROUPS)) {
      changes.texts(PortRecord.GROUPS).stream()
          .filter(id -> before.isEmpty() || !before.texts(PortRecord.GROUPS).contains(id))
          .forEach(id -> policy(SECURITY_GROUPS).get(records, id));
    }
    if (given("name").filter(ID.asMatchPredicate()).isPresent()) {
      // An interface that asks for a deleted port by its id would get this one.
      caller.require(Caller.Role.ADMIN, "give a port a name that has the form of an id");
    }
    if (!before.isEmpty()) {
      forAdministrators(PortRecord.MAC);
    }
    AttributeMap placed = before.isEmpty() ? changes : before;
    if (placed.has("network_id")) {
      AttributeMap network = NETWORKS.get(records, placed.text("network_id"));
      if (!network.text("project_id").equals(caller.project())) {
        checkGuest(network);
      }
    }
  }

  /** On another project's network, a port must not be able to pass for another. */
  private void checkGuest(AttributeMap network) {
    String security = PortRecord.SECURITY;
    forOwner(PortRecord.MAC, changes.has(PortRecord.MAC));
    forOwner(PortRecord.PAIRS, changes.has(PortRecord.PAIRS));
    forOwner(PortRecord.OWNER, given(PortRecord.OWNER).orElse("").startsWith("network:"));
    forOwner(
        security,
        changes.has(security)
            && !(before.isEmpty() && changes.flag(security) == network.flag(security)));
    forOwner(
        PortRecord.FIXED_IPS,
        changes.has(PortRecord.FIXED_IPS)
            && (!before.isEmpty()
                || changes.objects(PortRecord.FIXED_IPS).stream()
                    .anyMatch(ip -> ip.has(PortRecord.IP))));
  }

  private void checkGateway(AttributeMap gateway) {
    policy(NETWORKS).get(records, gateway.text("network_id"));
    AttributeMap old = before.has(GATEWAY) ? before.object(GATEWAY) : new AttributeMap();
    boolean stays = gateway.text("network_id").equals(old.get("network_id"));
    if (!gateway.flag("enable_snat") && !(stays && !old.flag("enable_snat"))) {
      caller.require(Caller.Role.ADMIN, "set enable_snat");
    }
    String addresses = "external_fixed_ips";
    if (gateway.has(addresses)
        && !gateway.objects(addresses).isEmpty()
        && !gateway.objects(addresses).equals(old.get(addresses))) {
      caller.require(Caller.Role.ADMIN, "set " + addresses);
    }
  }

  /**
   * A router may join only its project's networks. In a shared one, other projects' floating
   * addresses could come to depend on it.
   */
  void checkInterface() {
    Stream.concat(
            given("subnet_id").stream().map(id -> policy(SUBNETS).getOwn(records, id)),
            given("port_id").stream().map(id -> policy(PORTS).getOwn(records, id)))
        .forEach(part -> policy(NETWORKS).getOwn(records, part.text("network_id")));
  }

  private Optional<String> given(String attribute) {
    return Optional.ofNullable((String) changes.get(attribute));
  }

  private Policy policy(ResourceType type) {
    return new Policy(caller, type);
  }

  private void forAdministrators(String attribute) {
    if (changes.containsKey(attribute)) {
      caller.require(Caller.Role.ADMIN, "set " + attribute);
    }
  }

  private static void forOwner(String attribute, boolean isSet) {
    if (isSet) {
      throw Caller.forbidden("only the network's project may set this " + attribute);
    }
  }
}
