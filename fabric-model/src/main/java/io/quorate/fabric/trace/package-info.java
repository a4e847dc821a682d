/**
 * The traces of a run: a digest, a packet capture for Wireshark and a timeline for the terminal.
 * This package depends on neither the simulator nor sockets, so simulated and live fabrics produce
 * the same formats.
 *
 * <p>Offered to programs, except for {@code PaxosLabels}, {@code PerfettoWriter} and {@code
 * SampleCapture}.
 */
@NullMarked
package io.quorate.fabric.trace;

import org.jspecify.annotations.NullMarked;
