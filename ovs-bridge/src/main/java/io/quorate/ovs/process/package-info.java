/**
 * Starts this program again as another process. It knows nothing of what those processes do.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.process;

import org.jspecify.annotations.NullMarked;
