/**
 * Starts this program again as another process, and keeps the heap of a process small. It knows
 * nothing of what those processes do.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.process;

import org.jspecify.annotations.NullMarked;
