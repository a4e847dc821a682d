/**
 * Real nodes on the hosts of a simulated fabric. {@link io.quorate.sim.nodes.NodeNetwork} and
 * {@link io.quorate.sim.nodes.SimulatedEnvironment} give a node its clock, its disk and connections
 * whose packets cross the fabric's switches and links. {@link io.quorate.sim.nodes.NodeCluster}
 * runs a user's state machine in such nodes, and compares every copy with a single one. All of it
 * runs on the simulator's thread.
 *
 * <p>After every command and restore, a member must have the same result and digest as a copy that
 * was never restored. No command may run twice, and no refused command may run. Queries and
 * snapshots must change nothing. After healing, all members must vote and answer.
 *
 * <p>A run spends its first 50 ms creating the group, so a saved run has each fault 50 ms later
 * than the user's file. Two spare nodes are available for {@code reconfigure}. Members take a
 * snapshot after every few kilobytes of log. A node's disk is emptied if the node reports that the
 * disk is an older copy, or that the node has joined the wrong group.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.nodes;

import org.jspecify.annotations.NullMarked;
