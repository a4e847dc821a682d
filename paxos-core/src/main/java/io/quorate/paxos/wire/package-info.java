/**
 * Encodes and decodes the wire format, see docs/internals/wire-format.md. Decoding never throws:
 * any bytes become an envelope or a {@code Malformed}.
 *
 * <p>Offered to programs, except for {@code AuthField} and {@code InPlace}.
 */
@NullMarked
package io.quorate.paxos.wire;

import org.jspecify.annotations.NullMarked;
