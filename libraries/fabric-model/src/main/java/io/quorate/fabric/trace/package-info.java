/**
 * The traces of a run: a digest, a packet capture for Wireshark and a timeline for the terminal.
 * This package depends on neither the simulator nor sockets, so simulated and live fabrics produce
 * the same formats.
 *
 * <p>Internal: may change in any version, except for {@code PcapngWriter}, {@code TraceEvent} and
 * {@code TraceLog}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.trace;

import org.jspecify.annotations.NullMarked;
