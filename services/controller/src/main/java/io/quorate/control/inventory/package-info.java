/**
 * The records of switches, their interfaces and their owners, and which interface has which logical
 * port. {@link io.quorate.control.inventory.Bindings} has the rule for that.
 *
 * <p>Offered to programs, except for {@code Bindings}, {@code Overload}, {@code PortRecord}, {@code
 * ResolvedName} and {@code TunnelWatch}.
 */
@NullMarked
package io.quorate.control.inventory;

import org.jspecify.annotations.NullMarked;
