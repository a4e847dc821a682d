/**
 * The links of a live fabric: a process that relays frames between the ends of each link, with the
 * link's delay, bandwidth, loss and injected faults, and a client that injects faults and reads
 * statistics.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.link;

import org.jspecify.annotations.NullMarked;
