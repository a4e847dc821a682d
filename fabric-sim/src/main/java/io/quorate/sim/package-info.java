/**
 * The simulator: virtual time and one event queue; links, switches, hosts with a small network
 * stack, and disks; and the injection of a schedule's faults into them.
 *
 * <p>Start in {@code Simulator}. {@code FaultEffects} acts on links, and on members through {@code
 * SwitchFaults}. With costs, messages wait for a {@code Cpu}.
 *
 * <p>Everything here runs on one thread and depends on the scenario and the seed alone. Wall
 * clocks, threads, identity hashing and containers without a defined order may not enter.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim;

import org.jspecify.annotations.NullMarked;
