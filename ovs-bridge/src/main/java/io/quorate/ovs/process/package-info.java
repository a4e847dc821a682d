/**
 * Starts this program again as another process, and sends it requests over a control socket. It
 * knows nothing of what those processes do.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.process;

import org.jspecify.annotations.NullMarked;
