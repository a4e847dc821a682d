/**
 * Seeded random numbers that are identical on every machine.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.random;

import org.jspecify.annotations.NullMarked;
