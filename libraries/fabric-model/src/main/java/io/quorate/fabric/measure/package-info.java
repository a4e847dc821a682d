/**
 * The rate, the latencies and the waits of a run, computed from its histories. Every driver uses
 * this code, so their figures can be compared. Start at {@code Measurement}; {@code MeasuredLines}
 * words it. Nothing here reads a clock.
 *
 * <p>Internal: may change in any version, except for {@code MeasureOptions} and {@code
 * Measurement}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.measure;

import org.jspecify.annotations.NullMarked;
