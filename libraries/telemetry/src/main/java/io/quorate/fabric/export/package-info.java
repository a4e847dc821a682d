/**
 * The export formats sFlow version 5, NetFlow versions 5 and 9, and IPFIX: encoders, decoders, the
 * samples that they carry, and a reader of captures. Nothing here opens a socket or reads a clock.
 *
 * <p>An {@code IpfixMessage} is checked as a whole before it changes the {@code Templates}. {@code
 * TrafficReader} then turns its records into samples, and {@code Rates} matches them to options by
 * {@code RecordScope}. The collector weights samples only when its rows are read, so a rate may
 * come after its records.
 *
 * <p>Internal: may change in any version, except for {@code DatagramSink} and {@code Endpoint},
 * which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.export;

import org.jspecify.annotations.NullMarked;
