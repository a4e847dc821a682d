/**
 * What a switch's process decides: which tables its switch should have ({@code FlowReconciler}),
 * the order of a turn ({@code SwitchTurn}), which messages share a frame ({@code PaxosPort}), when
 * a member starts, stops and restarts ({@code SwitchInstance}), and which ticks it gets ({@code
 * TickClock}).
 *
 * <p>These classes take events and the time, and do no I/O. The simulator and the live switch
 * process drive the same code.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.switchcontrol;

import org.jspecify.annotations.NullMarked;
