/**
 * Faults as data: what may go wrong in a fabric and when. A schedule is written by hand in YAML or
 * drawn from a seed ({@code io.quorate.fabric.swarm}). Nothing here injects anything; the simulator
 * (and the live bridge) carry a schedule out.
 *
 * <p>A role is a word in place of a name, so a fault with roles is a record of its usual kind.
 * {@code RoleResolver} replaces the words when the fault is due, and {@code PlayedFaults} gives the
 * schedule that a run saves.
 *
 * <p>Internal: may change in any version, except for {@code Change}, {@code Fault}, {@code
 * FaultFile}, {@code FaultSchedule}, {@code FrameHarm}, {@code Moment}, {@code NthFrame}, {@code
 * ServerHabit}, {@code TimedFault} and {@code TimedMoment}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.fault;

import org.jspecify.annotations.NullMarked;
