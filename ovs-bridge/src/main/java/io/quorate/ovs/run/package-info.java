/**
 * A live run: drives the clients, injects faults, collects what the processes recorded, and checks
 * it. Also for a network without Paxos, and beside Mininet.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.run;

import org.jspecify.annotations.NullMarked;
