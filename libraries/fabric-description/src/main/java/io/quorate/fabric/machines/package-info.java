/**
 * One fabric on several machines: which machine runs what ({@link io.quorate.fabric.Machines}),
 * what each knows of the others ({@link io.quorate.fabric.machines.Roster}), and how their clocks
 * relate. No sockets and no real clocks.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.machines;

import org.jspecify.annotations.NullMarked;
