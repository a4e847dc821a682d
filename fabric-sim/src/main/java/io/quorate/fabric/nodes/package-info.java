/**
 * Real nodes on the hosts of a simulated fabric. {@link io.quorate.fabric.nodes.NodeNetwork} and
 * {@link io.quorate.fabric.nodes.SimulatedEnvironment} give a node its clock, its disk and
 * connections whose packets cross the fabric's switches and links. {@link
 * io.quorate.fabric.nodes.NodeCluster} runs a user's state machine in such nodes, and compares
 * every copy with a single one. All of it runs on the simulator's thread.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.nodes;

import org.jspecify.annotations.NullMarked;
