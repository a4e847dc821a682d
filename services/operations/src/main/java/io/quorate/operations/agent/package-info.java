/**
 * The process of {@code quorate live join}, which builds and keeps one machine's part of a fabric.
 * {@link io.quorate.operations.agent.Agent} drives the pure {@link
 * io.quorate.fabric.machines.Roster} over a trunk.
 *
 * <p>{@code LastingFabric} starts a fabric with {@code --data}, and {@code KeptPart} one machine's
 * part. A {@code Keeper} restarts what ends, in the {@code Watchdog} of one machine and in each
 * agent.
 *
 * <p>While the control connection between two machines is down, frames still flow. But a leader on
 * one machine cannot update the flows of the other machine's switches, and the two do not exchange
 * the states of links.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.agent;

import org.jspecify.annotations.NullMarked;
