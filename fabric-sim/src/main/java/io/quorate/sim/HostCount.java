package io.quorate.sim;

/** What a host's network stack counts. */
public enum HostCount {
  FRAMES_IN,
  /** Frames that were given to the link. */
  FRAMES_OUT,
  /** Frames for another Ethernet address. */
  NOT_FOR_US,
  /** Frames of a type that the host does not speak, or cut short. */
  UNKNOWN_PROTOCOL,
  BAD_IP_CHECKSUM,
  WRONG_ADDRESS,
  /** Fragments that arrived. */
  FRAGMENTS,
  /** Packets dropped because their fragments did not all arrive, or did not fit together. */
  NOT_REASSEMBLED,
  BAD_ICMP_CHECKSUM,
  /** UDP datagrams with a wrong checksum or length. */
  BAD_DATAGRAM,
  /** UDP datagrams delivered to a port. */
  DATAGRAMS_IN,
  DATAGRAMS_OUT,
  /** UDP datagrams to a port that nobody listens on; answered by ICMP. */
  PORT_UNREACHABLE,
  /** UDP datagrams dropped because too many waited for a stalled server. */
  SOCKET_FULL,
  /** ICMP messages that told that a datagram of ours was not delivered. */
  UNREACHABLE_IN,
  ECHOES_ANSWERED,
  /** Echo replies that answer no ping; switches probe their hosts with them. */
  ECHO_REPLIES_IN,
  ARP_REQUESTS,
  /** Packets dropped because too many waited for an address. */
  ARP_QUEUE_FULL,
  /** Packets dropped because nobody answered for their address. */
  HOST_UNREACHABLE,
  TOO_LONG,
  /** Packets dropped because the host has no address, or no gateway for their destination. */
  NO_ROUTE
}
