/**
 * The invariants that runs check, and what a check reports when one does not hold. A new invariant
 * is a constant in {@code Invariant}. Its check says in a {@code Breach} which nodes, slots and
 * requests are involved, so that nobody has to read them out of its sentence.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.breach;

import org.jspecify.annotations.NullMarked;
