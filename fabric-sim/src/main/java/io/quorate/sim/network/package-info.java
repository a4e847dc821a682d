/**
 * A plain network in the simulator: hosts that lease addresses and answer on ports, probes of who
 * reaches whom, and the trace of one packet. The commands {@code ping}, {@code path} and {@code
 * run} are built on it.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.network;

import org.jspecify.annotations.NullMarked;
