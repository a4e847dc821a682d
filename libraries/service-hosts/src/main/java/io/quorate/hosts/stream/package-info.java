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
 * <p>The servers report what they have written to any connection in a step, so a client also gets
 * output that another client or a timer has caused. The edge passes on the bytes on which a
 * majority of the hosts agrees. Opening a connection takes one round of Paxos.
 *
 * <p>All answers share one path to the edge. When long answers fill that path, {@code Pace} allows
 * fewer segments in flight, and {@code Turns} lets short requests pass. The edge cannot know an
 * answer's size in advance, so a sudden crowd can have 8 MiB in flight first.
 *
 * <p>These classes do no I/O, and know nothing of logs and votes.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.stream;

import org.jspecify.annotations.NullMarked;
