/**
 * Chooses the reply that a client gets.
 *
 * <p>At a host's switch, {@code LocalVotes} sends each {@code Reply} as a vote. At the client's
 * edge, {@code ReplyVotes} collects the votes on a request in a {@code Poll}, and passes on the
 * majority's datagrams. {@code Disputes} names the hosts that differ. This package does not know
 * how a host is fed.
 *
 * <p>Under load, a {@code DatagramGathering} joins the datagrams of many clients into one request.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.votes;

import org.jspecify.annotations.NullMarked;
