/**
 * What a switch's process decides: which tables its switch should have ({@code FlowReconciler}),
 * when a member starts, stops and restarts ({@code SwitchInstance}), and which ticks it gets
 * ({@code TickClock}).
 *
 * <p>These classes take events and the time, and do no I/O. The simulator and the live switch
 * process drive the same code.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.switchcontrol;

import org.jspecify.annotations.NullMarked;
