/**
 * The export formats sFlow version 5, NetFlow versions 5 and 9, and IPFIX: encoders, decoders, the
 * samples that they carry, and a reader of captures. Nothing here opens a socket or reads a clock.
 *
 * <p>Internal: may change in any version, except for {@code DatagramSink} and {@code Endpoint},
 * which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.export;

import org.jspecify.annotations.NullMarked;
