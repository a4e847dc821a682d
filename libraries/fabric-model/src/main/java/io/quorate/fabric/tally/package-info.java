/**
 * Records and compares the flow counters and log contents of simulated and live runs. It must not
 * depend on the simulator or on real switches.
 *
 * <p>Internal: may change in any version, except for {@code SlotLog} and {@code SwitchTally}, which
 * are offered to programs.
 */
@NullMarked
package io.quorate.fabric.tally;

import org.jspecify.annotations.NullMarked;
