/**
 * Shrinks a failed run: finds the fewest faults and requests and the smallest fabric that break the
 * same property. Start with {@link io.quorate.sim.shrink.Shrinker}.
 *
 * <p>A fault or request stays removed if the same failure still occurs. The search may also change
 * the seed, make latencies constant, and lower the group's limits. Unless the time limit or a
 * cancellation ends it, its result is the same on every machine. If the search finishes, no single
 * fault or request can be removed from the result.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.shrink;

import org.jspecify.annotations.NullMarked;
