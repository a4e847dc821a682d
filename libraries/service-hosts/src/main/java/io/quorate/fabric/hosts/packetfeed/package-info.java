/**
 * The feed of an ordinary server, which gets the clients' own packets.
 *
 * <p>Start in {@code PacketFeed}. Such a server does not say what it has read or answered. {@code
 * UnreadRequests} infers what the server has read, and {@code ReplyMatcher} infers which request a
 * datagram answers. {@code Proof} compares a replay with the replies that clients have got.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.packetfeed;

import org.jspecify.annotations.NullMarked;
