package io.quorate.control.neutron;

import io.quorate.control.ControlModule;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.resource.ResourceType;
import java.util.List;

/** Neutron's resources, and ours for physical networks. */
public final class NeutronModule implements ControlModule {

  public static final ResourceType NETWORKS = NetworkResource.TYPE;
  public static final ResourceType SUBNETS = SubnetResource.TYPE;
  public static final ResourceType PORTS = PortResource.TYPE;
  public static final ResourceType ROUTERS = RouterResource.TYPE;
  public static final ResourceType FLOATING_IPS = FloatingIpResource.TYPE;
  public static final ResourceType SECURITY_GROUPS = SecurityGroupResource.TYPE;
  public static final ResourceType SECURITY_GROUP_RULES = SecurityRuleResource.TYPE;

  /** The id of a project's default security group, which is created if it has none. */
  public static String defaultGroup(Edit edit, String project) {
    return SecurityGroupResource.defaultOf(edit, project);
  }

  @Override
  public List<ResourceType> resources() {
    return List.of(
        NETWORKS,
        SUBNETS,
        PORTS,
        ROUTERS,
        FLOATING_IPS,
        SECURITY_GROUPS,
        SECURITY_GROUP_RULES,
        PhysicalResources.NETWORKS,
        PhysicalResources.PORTS);
  }

  @Override
  public List<Index> indexes() {
    return List.of(
        NetworkSegments.TAKEN,
        NetworkSegments.BY_CARRIER,
        PhysicalResources.WITH_TAGS,
        PortAddresses.BY_ADDRESS,
        PortAddresses.BY_SUBNET,
        RouterInterfaces.BY_SUBNET,
        RouterResource.BY_EXTERNAL_NETWORK,
        SecurityGroupResource.DEFAULTS,
        SecurityRuleResource.WITH_REMOTE,
        SecurityRuleResource.BY_MEANING);
  }
}
