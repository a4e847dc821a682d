/**
 * Seeded random numbers that are identical on every machine.
 *
 * <p>Internal: may change in any version, except for {@code SeededRandom}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.fabric.random;

import org.jspecify.annotations.NullMarked;
