/**
 * Shrinks a failed run: finds the fewest faults and requests and the smallest fabric that break the
 * same property. Start with {@link io.quorate.fabric.shrink.Shrinker}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.shrink;

import org.jspecify.annotations.NullMarked;
