/**
 * The protocol's invariants that only a simulation can check, since they need every message and
 * disk record. {@code Observers} adds those that live runs check too, from {@code
 * io.quorate.fabric.observe}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.invariant;

import org.jspecify.annotations.NullMarked;
