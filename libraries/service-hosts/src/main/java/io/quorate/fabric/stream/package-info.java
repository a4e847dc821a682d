/**
 * Carries clients' TCP connections through the log, which by itself may lose, repeat and reorder.
 *
 * <pre>
 *   client ─TCP─ StreamEdge ── Segments, as requests ──►  log  ──► ServerStreams ── server
 *                           ◄── Segments, by a majority's vote ───
 * </pre>
 *
 * <p>Start in {@code Segment}, which has the protocol. {@code StreamEdge} and its {@code
 * EdgeConnection}s send again what is missing. Under load, a {@code Gathering} puts many
 * connections' segments into one {@code Joined} entry. {@code ServerStreams} and its {@code
 * ServerConnection}s only answer; they are part of each host's replicated state, so a host that is
 * fed the log again has the open connections too. For real servers streams.c does the same.
 *
 * <p>These classes do no I/O, and know nothing of logs and votes.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.stream;

import org.jspecify.annotations.NullMarked;
