/**
 * Where controllers keep their records: {@link io.quorate.control.store.ControlStore}.
 *
 * <p>Offered to programs, for further kinds of stores.
 */
@NullMarked
package io.quorate.control.store;

import org.jspecify.annotations.NullMarked;
