/**
 * The description of a fabric: switches, hosts, links, the Paxos group and the service they offer,
 * read from {@code fabric.yaml}. Plain values; nothing here runs. The simulator and the live bridge
 * are both built from it.
 *
 * <p>{@code docs/guarantees/releases.md} says what is promised.
 *
 * <p>Offered to programs, except for {@code FabricSetting}, {@code FixedRouting}, {@code
 * LinkPorts}, {@code Machine}, {@code Machines}, {@code MemberHost} and {@code TopologyChange}.
 */
@NullMarked
package io.quorate.fabric;

import org.jspecify.annotations.NullMarked;
