/**
 * From a fabric's description to its switches' entries: Paxos addresses, shortest paths, and the
 * apps admission, ordering and forwarding. Text in {@code ovs-ofctl} syntax comes out; the
 * simulator or the bridge installs it.
 *
 * <p>Internal: may change in any version, except for {@code FlowBook}, {@code FlowPlan}, {@code
 * Participants}, {@code Routes} and {@code SwitchPlan}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.plan;

import org.jspecify.annotations.NullMarked;
