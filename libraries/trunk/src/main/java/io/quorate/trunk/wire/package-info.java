/**
 * The bytes between two trunks: frames, their checksums and their compression. No sockets, threads
 * or clocks.
 *
 * <p><b>Version 1.</b> Numbers are big-endian, and times are microseconds since 1970. The header
 * has these fields:
 *
 * <ul>
 *   <li>Offset 0, 4 bytes: {@code QTRK}.
 *   <li>Offset 4, 1 + 1 bytes: version; type.
 *   <li>Offset 6, 2 bytes: flags: 1, the body is an LZ4 block; 2, it has a checksum.
 *   <li>Offset 8, 4 + 4 bytes: length of the body as sent; length of the decompressed body.
 *   <li>Offset 16, 4 + 4 bytes: source trunk; destination trunk.
 *   <li>Offset 24, 8 bytes: time.
 *   <li>Offset 32, 8 bytes: sequence: messages sent before on this connection, or -1.
 *   <li>Offset 40, 8 bytes: acknowledgement: messages received on this connection.
 *   <li>Offset 48, 4 bytes: process id.
 *   <li>Offset 52, 4 + 4 bytes: CRC32C of the body as sent; CRC32C of bytes 0 to 55.
 * </ul>
 *
 * <p>The body depends on the type. Lengths in bytes are in parentheses:
 *
 * <ul>
 *   <li>1 HELLO: lowest and highest frame version (4 + 4), application name (1 + n), its lowest and
 *       highest version (4 + 4), random instance number (8), serial number of the greeting (8),
 *       port (2), message limit (4), {@code dead-after} in ms (4), the cluster's name if there is
 *       one (1 + n).
 *   <li>2 DATA: for each message: length (4), source and destination endpoint (4 + 4), kind (1),
 *       stamped (1), if stamped the caller's process id and time (4 + 8), payload.
 *   <li>3 HEARTBEAT: the time in the last HELLO or HEARTBEAT received (8), when that arrived (8),
 *       messages refused (8).
 *   <li>4 GOODBYE, 5 REFUSAL: the reason, in UTF-8.
 *   <li>6 INQUIRY, 7 ANSWER: the program's bytes. These two frames take the place of the two
 *       HELLOs, and no further frame follows.
 * </ul>
 *
 * <p>The trunk that opens the connection sends HELLO, and the other trunk answers with its own
 * HELLO. HELLO is always a version 1 frame, and bytes after the known fields are ignored. If two
 * trunks connect to each other at the same time, they keep the connection that the trunk with the
 * lower id has opened.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.wire;

import org.jspecify.annotations.NullMarked;
