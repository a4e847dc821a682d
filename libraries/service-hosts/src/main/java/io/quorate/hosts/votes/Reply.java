package io.quorate.hosts.votes;

import io.quorate.hosts.log.Request;
import java.util.List;

/**
 * One datagram of a host's reply.
 *
 * @param datagram its index within the reply, from 0
 * @param tos the byte of DSCP and ECN in its IPv4 header
 * @param mayDiffer true if it shows nothing wrong to differ from other hosts' replies
 * @param sockets a client's socket at each edge that gets its vote
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
public record Reply(
    Request request, int datagram, int tos, byte[] payload, boolean mayDiffer, List<Long> sockets) {

  /** One for the sender of the request. */
  public Reply(Request request, int datagram, int tos, byte[] payload, boolean mayDiffer) {
    this(request, datagram, tos, payload, mayDiffer, List.of(request.socket()));
  }
}
