/**
 * The switch apps of logical networks: switching, DHCP, routers, NAT and security groups. {@link
 * io.quorate.control.apps.LogicalNetworks} lists them in the order of their tables, and {@link
 * io.quorate.control.apps.LogicalPipeline} tells other apps where they fit in.
 *
 * <p>Offered to programs. See {@code docs/logical-networks.md}.
 */
@NullMarked
package io.quorate.control.apps;

import org.jspecify.annotations.NullMarked;
