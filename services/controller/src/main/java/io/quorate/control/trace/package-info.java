/**
 * Follows a packet through copies of the switches' tables. Start with {@link
 * io.quorate.control.trace.LogicalPath}.
 *
 * <p>Internal: the web API shows its results.
 */
@NullMarked
package io.quorate.control.trace;

import org.jspecify.annotations.NullMarked;
