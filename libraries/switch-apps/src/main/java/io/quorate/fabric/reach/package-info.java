/**
 * Which hosts reach which: the probes to send, their results as a matrix, and the comparison with a
 * fabric's {@code expect}. Nothing here sends a packet; the simulator and the live fabric do.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.reach;

import org.jspecify.annotations.NullMarked;
