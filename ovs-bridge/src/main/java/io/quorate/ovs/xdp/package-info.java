/**
 * A cache of flow tables in the kernel, in front of Open vSwitch's userspace datapath. {@link
 * io.quorate.ovs.xdp.XdpCache} loads the {@code CacheProgram} onto a switch's ports. {@code
 * CacheEntries} derives its entries from the tables by following frames through them with a {@code
 * TableWalk}. A frame without an entry goes to the switch. Nothing here knows Paxos.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.xdp;

import org.jspecify.annotations.NullMarked;
