/**
 * The switch's side of sampling: sFlow's agent with its samplers, pollers and receiver, and the
 * flow entries that make Open vSwitch select the same frames. The caller supplies time and
 * randomness.
 *
 * <p>Internal: may change in any version, except for {@code SamplerResult}, {@code SamplerTables}
 * and {@code Selection}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.sampling;

import org.jspecify.annotations.NullMarked;
