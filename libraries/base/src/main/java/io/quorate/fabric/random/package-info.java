/**
 * Seeded random numbers that are identical on every machine.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.random;

import org.jspecify.annotations.NullMarked;
