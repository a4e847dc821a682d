/**
 * Messages between the endpoints of several processes, over one TCP connection for each peer. Start
 * at {@link io.quorate.trunk.Trunk}. This module knows nothing of Paxos.
 *
 * <p>{@code Trunk.send} copies the payload into the peer's bounded {@code SendQueue}, from which
 * {@code Outbound} writes frames on the event loop. At the other end {@code Connection} reads them,
 * {@code Inbound} checks their sequence, and {@code Endpoints} finds the receiver. {@code Peer}
 * dials and keeps one connection, {@code IncomingConnections} and {@code Handshake} decide who may
 * connect, and {@code Session} sends heartbeats.
 *
 * <p><b>Cluster names.</b> A trunk without a cluster name connects to trunks with any name, so that
 * a running cluster can be given a name.
 *
 * <p>Offered to programs; {@code docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.trunk;

import org.jspecify.annotations.NullMarked;
