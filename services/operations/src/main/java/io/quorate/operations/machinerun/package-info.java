/**
 * A live run on several machines. Start in {@code MachineRun}; {@code PartRun} is a machine's
 * share.
 *
 * <p>A run on several machines widens each operation by the error of the clocks. An operation that
 * then overlaps its client's previous one gets another process number. {@code inputs/clocks.json}
 * maps all recordings to one clock, by the time of day across a reboot. No verdict depends on that
 * mapping.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.machinerun;

import org.jspecify.annotations.NullMarked;
