/**
 * What a project may see, change and have: Neutron's default policy, and its quotas. Start with
 * {@link io.quorate.control.access.Policy}. Whose token a request has is decided in {@code
 * control.web}.
 *
 * <p><b>Roles.</b> A {@code member} manages its project's resources and may use shared and external
 * networks. A {@code reader} can see the same resources, but cannot change them. Only an {@code
 * admin} shares networks, and sees switches and provider attributes.
 *
 * <p><b>Ownership.</b> A new resource belongs to the project that the request names. If the request
 * names no project, the resource belongs to the token's project. Both rules hold even if the
 * resource is created in another project's network. If the token has no project either, a subnet,
 * port or rule belongs to the project of its network or security group. A router's interfaces
 * belong to the router's project. The ports of gateways and floating addresses belong to no
 * project. So only administrators can change those ports, and the ports do not count towards any
 * quota.
 *
 * <p><b>Quotas.</b> You can set a quota below the project's current usage, unless the request has
 * {@code check_limit}. Quotas for {@code subnetpool} and {@code rbac_policy} are stored, but have
 * no effect.
 *
 * <p><b>Differences from Neutron.</b> A user with the role {@code member} may not give a port a
 * name that looks like an id.
 *
 * <p><b>Default quotas.</b> A project's members may create 100 networks, 100 subnets, 500 ports, 10
 * routers, 50 floating addresses, 10 security groups and 100 rules. If you set a quota explicitly,
 * the quota applies to administrators too.
 *
 * <p>Internal: modules declare theirs, from {@code ResourceType.forMembers} on.
 */
@NullMarked
package io.quorate.control.access;

import org.jspecify.annotations.NullMarked;
