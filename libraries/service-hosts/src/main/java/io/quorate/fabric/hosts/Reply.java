package io.quorate.fabric.hosts;

/**
 * One datagram of a host's reply.
 *
 * @param datagram its index within the reply, from 0
 * @param tos the byte of DSCP and ECN in its IPv4 header
 * @param mayDiffer true if it shows nothing wrong to differ from other hosts' replies
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Reply(Request request, int datagram, int tos, byte[] payload, boolean mayDiffer) {

  static final int PAYLOAD_BYTES_MAX = 65_507;

  /** Further datagrams for one request are dropped. */
  static final int DATAGRAMS_MAX = 1 << 13;
}
