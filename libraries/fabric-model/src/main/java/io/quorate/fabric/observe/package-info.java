/**
 * The invariants of the protocol, checked by objects that watch a running fabric from outside:
 * nothing in the core or in the switches helps them. Each watches one thing and reports the first
 * time that it does not hold.
 *
 * <p>Internal: may change in any version, except for {@code Violation}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.fabric.observe;

import org.jspecify.annotations.NullMarked;
