/**
 * Where controllers keep their records: {@link io.quorate.control.store.ControlStore}.
 *
 * <p>Internal: may change in any version, except for {@code ControlStore}, which is offered to
 * programs.
 */
@NullMarked
package io.quorate.control.store;

import org.jspecify.annotations.NullMarked;
