/**
 * What a switch's process decides: which tables its switch should have ({@code FlowReconciler}),
 * the order of a turn ({@code SwitchTurn}), which messages share a frame ({@code PaxosPort}), when
 * a member starts, stops and restarts ({@code SwitchInstance}), and which ticks it gets ({@code
 * TickClock}).
 *
 * <p>{@code InstanceEffects} passes a member's messages to the port, whose {@code Coalescer} joins
 * several of them into one frame.
 *
 * <p>These classes take events and the time, and do no I/O. The simulator and the live switch
 * process drive the same code.
 *
 * <p><b>Who maintains the tables.</b> Each switch's process keeps the tables of its own switch up
 * to date, and checks the tables at least every 500 ms. After ten seconds without a change, the
 * process checks every two seconds. A leader also updates the tables of all other members, so that
 * they send clients' packets to that leader. This is needed because those members' own replicas may
 * be dead or stuck. If two leaders update the same tables, the leader with the higher ballot wins.
 *
 * <p>Agreement never depends on the tables: wrong flows only lose frames, which are sent again.
 * Updates of the tables do not use the fabric's links. So the fault {@code controller-cut} stops
 * the updates, but faults of links do not.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.switchcontrol;

import org.jspecify.annotations.NullMarked;
