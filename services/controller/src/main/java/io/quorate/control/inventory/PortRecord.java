package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;
import io.quorate.control.records.RecordSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Internal: a logical port as it is stored. The API writes its fields under the names below, and
 * the apps and traces read them as this record.
 */
public record PortRecord(
    @JsonKey("project_id") @Nullable String projectId,
    @JsonKey(NETWORK) String networkId,
    @JsonKey(MAC) String mac,
    @JsonKey(FIXED_IPS) List<FixedIp> fixedIps,
    @JsonKey(UP) boolean up,
    @JsonKey(OWNER) @Nullable String owner,
    @JsonKey(DEVICE) @Nullable String deviceId,
    @JsonKey(SECURITY) boolean secured,
    @JsonKey(GROUPS) List<String> groups,
    @JsonKey(PAIRS) List<AddressPair> pairs) {

  public static final String COLLECTION = "ports";
  public static final String PREFIX = COLLECTION + "/";

  // The names of its fields, and of those of its addresses.
  public static final String NETWORK = "network_id";
  public static final String MAC = "mac_address";
  public static final String FIXED_IPS = "fixed_ips";
  public static final String UP = "admin_state_up";
  public static final String OWNER = "device_owner";
  public static final String DEVICE = "device_id";
  public static final String SECURITY = "port_security_enabled";
  public static final String GROUPS = "security_groups";
  public static final String PAIRS = "allowed_address_pairs";
  public static final String HOST = "binding:host_id";
  public static final String SUBNET = "subnet_id";
  public static final String IP = "ip_address";

  // The owners of the ports that the controller makes itself.
  public static final String INTERFACE = "network:router_interface";
  public static final String GATEWAY = "network:router_gateway";
  public static final String FLOATING = "network:floatingip";

  public record FixedIp(@JsonKey(SUBNET) String subnetId, @JsonKey(IP) String ip) {}

  /** {@code ip} may be a subnet; without {@code mac}, the port's is meant. */
  public record AddressPair(@JsonKey(IP) String ip, @JsonKey(MAC) @Nullable String mac) {}

  public static Optional<PortRecord> find(RecordSet records, String id) {
    return records.find(PortRecord.class, PREFIX + id);
  }

  public static boolean isOfRouter(@Nullable Object owner) {
    return INTERFACE.equals(owner) || GATEWAY.equals(owner);
  }

  /** True for the ports that exist only in flows, and so get no interface. */
  public static boolean isVirtual(@Nullable Object owner) {
    return isOfRouter(owner) || FLOATING.equals(owner);
  }

  /** Its fixed addresses, and the addresses and subnets of its pairs. */
  public Stream<String> addresses() {
    return Stream.concat(fixedIps.stream().map(FixedIp::ip), pairs.stream().map(AddressPair::ip));
  }

  public String project() {
    return Objects.requireNonNullElse(projectId, "");
  }

  public boolean isGateway() {
    return GATEWAY.equals(owner);
  }

  /** The router of an interface or a gateway. */
  public Optional<String> routerId() {
    return Optional.ofNullable(deviceId).filter(_ -> isOfRouter(owner));
  }

  public boolean canBeBound() {
    return !isVirtual(owner);
  }
}
