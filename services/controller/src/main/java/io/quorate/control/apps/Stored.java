package io.quorate.control.apps;

import io.quorate.base.json.JsonKey;
import io.quorate.control.inventory.Overload;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Ip;
import io.quorate.fabric.switchapp.Prefix;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The fields of the API's records that the apps read, and the indexes by which they find them. */
final class Stored {

  static final String NETWORKS = "networks/";
  static final String SUBNETS = "subnets/";
  static final String ROUTERS = "routers/";
  static final String FLOATING_IPS = "floatingips/";
  static final String GROUPS = "security_groups/";
  static final String RULES = "security_group_rules/";
  static final String PHYSICAL_PORTS = "physical_ports/";

  static final Index SUBNETS_BY_NETWORK = Index.of("subnets", "network_id");
  static final Index PORTS_BY_NETWORK = Index.of(PortRecord.COLLECTION, PortRecord.NETWORK);
  static final Index PORTS_BY_GROUP = Index.of(PortRecord.COLLECTION, PortRecord.GROUPS);
  static final Index ROUTER_PORTS_BY_NETWORK = routerPorts(PortRecord.NETWORK);
  static final Index ROUTER_PORTS_BY_ROUTER = routerPorts(PortRecord.DEVICE);
  static final Index ROUTERS_BY_NUMBER = Index.of("routers", "quorate:number");
  static final Index FLOATING_BY_ROUTER = Index.of("floatingips", "router_id");
  static final Index RULES_BY_GROUP = Index.of("security_group_rules", "security_group_id");
  static final Index PHYSICAL_PORTS_BY_INTERFACE = Index.of("physical_ports", "interface");

  /** By {@code SWITCH/OFPORT}. */
  static final Index INTERFACES_BY_OFPORT =
      new Index(
          "interfaces",
          "ofport",
          fields -> List.of(fields.get("switch") + "/" + fields.get("ofport")));

  static final List<Index> INDEXES =
      List.of(
          SUBNETS_BY_NETWORK,
          PORTS_BY_NETWORK,
          PORTS_BY_GROUP,
          ROUTER_PORTS_BY_NETWORK,
          ROUTER_PORTS_BY_ROUTER,
          ROUTERS_BY_NUMBER,
          FLOATING_BY_ROUTER,
          RULES_BY_GROUP,
          PHYSICAL_PORTS_BY_INTERFACE,
          INTERFACES_BY_OFPORT,
          GatewayChoice.BY_SWITCH,
          GatewayChoice.LEAVING,
          TunnelWatch.BY_ISOLATED);

  record NetworkFields(
      @JsonKey("project_id") @Nullable String projectId,
      @JsonKey("quorate:number") int number,
      @JsonKey("admin_state_up") boolean up,
      int mtu,
      @JsonKey("provider:network_type") String type,
      @JsonKey("provider:physical_network") @Nullable String physicalNetwork,
      @JsonKey("provider:segmentation_id") @Nullable Integer segmentationId) {}

  record SubnetFields(
      String cidr,
      @JsonKey("gateway_ip") @Nullable String gatewayIp,
      @JsonKey("enable_dhcp") boolean dhcp,
      @JsonKey("dns_nameservers") List<String> nameServers,
      @JsonKey("host_routes") List<RouteFields> routes) {

    Prefix prefix() {
      return prefixOf(cidr);
    }

    Optional<Ip> gateway() {
      return Optional.ofNullable(gatewayIp).map(Ip::parse);
    }
  }

  record RouteFields(String destination, String nexthop) {}

  record GatewayFields(@JsonKey("enable_snat") boolean snat) {}

  record RouterFields(
      @JsonKey("project_id") @Nullable String projectId,
      @JsonKey("quorate:number") int number,
      @JsonKey("admin_state_up") boolean up,
      @JsonKey("external_gateway_info") @Nullable GatewayFields gateway,
      List<RouteFields> routes) {
    String project() {
      return Objects.requireNonNullElse(projectId, "");
    }
  }

  record FloatingFields(
      @JsonKey("quorate:number") int number,
      @JsonKey("floating_ip_address") String address,
      @JsonKey("fixed_ip_address") @Nullable String fixedIp) {}

  record GroupFields(@JsonKey("quorate:number") int number) {}

  record PhysicalPortFields(
      @JsonKey("physical_network") String network,
      @JsonKey("interface") String interfaceName,
      @JsonKey("switch") @Nullable String switchName) {}

  private Stored() {}

  private static Index routerPorts(String field) {
    return new Index(
        PortRecord.COLLECTION,
        "router " + field,
        fields ->
            PortRecord.isOfRouter(fields.get(PortRecord.OWNER))
                ? List.of(String.valueOf(fields.get(field)))
                : List.of());
  }

  /** Reads an address or a subnet. */
  static Prefix prefixOf(String text) {
    return text.contains("/")
        ? Prefix.parse(text).subnet()
        : new Prefix(Ip.parse(text), Integer.SIZE);
  }

  /** The records that an app sees. Its code depends on those that it reads. */
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  static RecordSet in(FabricView now) {
    return new RecordSet() {
      @Override
      public @Nullable String get(String key) {
        return now.store().get(key);
      }

      @Override
      public SortedMap<String, String> under(String prefix) {
        return now.stored(prefix);
      }
    };
  }

  static Optional<RouterFields> router(RecordSet records, String id) {
    return records.find(RouterFields.class, ROUTERS + id);
  }

  /** True if the switch has no room for the project's flows. */
  static boolean isClosed(FabricView now, String switchName, String project) {
    return now.shared((view, name) -> Overload.closedProjects(in(view), name), switchName)
        .contains(project);
  }

  static Stream<PortRecord> ports(RecordSet records, Index index, String value) {
    return records.ids(index, value).stream().flatMap(id -> PortRecord.find(records, id).stream());
  }

  static Optional<SubnetFields> subnet(RecordSet records, String id) {
    return records.find(SubnetFields.class, SUBNETS + id);
  }

  static Stream<SubnetFields> subnets(RecordSet records, String networkId) {
    return records.ids(SUBNETS_BY_NETWORK, networkId).stream()
        .flatMap(id -> subnet(records, id).stream());
  }
}
