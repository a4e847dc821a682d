/**
 * The feed of an ordinary server, which gets the clients' own packets.
 *
 * <p>Start in {@code PacketFeed}. Such a server does not say what it has read or answered. {@code
 * UnreadRequests} infers what the server has read, and {@code ReplyMatcher} infers which request a
 * datagram answers. {@code Proof} compares a replay with the replies that clients have got.
 *
 * <p>{@code HeldReplies} keeps a reply until the server is known to be still the same. {@code
 * Probes} delay a replay until old requests have left the link.
 *
 * <p>A match is <em>unsure</em> if the datagram could be the late reply to an earlier request. The
 * proof demands an unsure reply too, but accepts it from any recent request of the same socket
 * ({@code SentDatagrams}). If the switch cannot tell a healthy host from a wrong one, the proof
 * fails. Add no rule that lets a replay pass without a reply.
 *
 * <p>ICMP echoes tell a lost request from a late request. Before a reply is passed on, a <em>quick
 * check</em> confirms that the server has not restarted. If a replayed request has no reply and no
 * id, the host counts a few seconds later, because a late reply could still come.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.packetfeed;

import org.jspecify.annotations.NullMarked;
