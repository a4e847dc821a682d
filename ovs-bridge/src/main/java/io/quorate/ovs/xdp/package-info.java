/**
 * A cache of flow tables in the kernel, in front of Open vSwitch's userspace datapath. {@link
 * io.quorate.ovs.xdp.XdpCache} loads the {@code CacheProgram} onto a switch's ports. {@code
 * CacheEntries} derives its entries from the tables by following frames through them with a {@code
 * TableWalk}. A frame without an entry goes to the switch. The cache knows nothing of Paxos.
 *
 * <ul>
 *   <li><b>Entries are derived</b> from the tables as the switch reports them. An entry stands for
 *       the frames of one port, VLAN and Ethernet destination, perhaps of one EtherType, or for UDP
 *       packets to one address or from one port. It exists only if all those frames meet the same
 *       flows and leave by one port, with at most their tag and destination changed. All other
 *       frames go to the switch: those that are dropped, copied, sampled or metered, that meet a
 *       flow with a time-out, or whose way depends on other fields. Tables with a {@code learn}
 *       action are not cached at all. A switch has at most 8,192 entries.
 *   <li><b>They are withdrawn</b> before the process changes the tables, and before another one
 *       does for a redirect or a {@code flow-wipe}. They are also withdrawn when a port changes or
 *       the connection to the switch is lost, and 50 ms after the process has stopped running. A
 *       change by hand with {@code ovs-ofctl} reaches the cache only at the next check, within two
 *       seconds; use {@code --datapath userspace} for such experiments.
 *   <li><b>They are counted</b> with their flows in {@code flows.txt}. {@code ovs-ofctl dump-flows}
 *       shows only the switch's share; the cache's is in {@code switches/S1/cache.counts} (which
 *       leaves out the actions, so each line says {@code drop}), and a killed process loses the
 *       last half second of it.
 *   <li><b>The switch's process uses them too.</b> It writes a frame that an entry would pass on
 *       unchanged to that entry's port, and not to its own.
 *   <li><b>On a user's switch,</b> the program forwards only to the process's port, and the process
 *       sends through the other ports' queues ({@link io.quorate.ovs.xdp.CachedPorts}).
 *   <li>Frames with one entry stay in order. They can overtake frames that wait for the switch,
 *       which includes their own predecessors at the moment when the cache opens.
 * </ul>
 *
 * <p>{@code KernelProgram} loads the tc program of {@code fabric.fastpath}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.xdp;

import org.jspecify.annotations.NullMarked;
