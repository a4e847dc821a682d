package io.quorate.fabric.hosts;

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
record Reply(
    Request request, int datagram, int tos, byte[] payload, boolean mayDiffer, List<Long> sockets) {

  static final int PAYLOAD_BYTES_MAX = 65_507;

  /** Further datagrams for one request are dropped. */
  static final int DATAGRAMS_MAX = 1 << 13;

  /** One for the sender of the request. */
  Reply(Request request, int datagram, int tos, byte[] payload, boolean mayDiffer) {
    this(request, datagram, tos, payload, mayDiffer, List.of(request.socket()));
  }
}
