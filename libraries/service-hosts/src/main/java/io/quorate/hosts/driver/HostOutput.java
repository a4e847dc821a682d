package io.quorate.hosts.driver;

import io.quorate.fabric.Host;

/**
 * What the code that manages service hosts needs from its switch: a clock, ways to send packets,
 * and numbers that survive a restart. No method may call back into {@code ServiceHosts}.
 */
public interface HostOutput {

  /** What is dropped, or otherwise worth counting. */
  enum Count {
    MALFORMED_NOTE,
    UNDELIVERABLE,
    NOT_LOGGED,
    LOG_DAMAGED,
    ENTRY_REPAIRED,
    BAD_REPLY,
    UNFINISHED_REPLY,
    UNASKED_REPLY,
    WITHHELD_REPLY,
    LATE_REPLY,
    UNDECIDED_REPLY,
    DIFFERING_REPLIES,
    RETRY_ANSWERED,
    RETRY_UNANSWERED,
    OTHER_PORT,
    UNCHECKED_REPLY,
    DIGESTS_NOT_KEPT,
    DIGEST_DAMAGED,
    EARLY_REQUEST,
    OPTION_DIFFERS,
    LOST_REPORT,
    NO_RECIPIENT,
    NO_SOCKET,
    DROPPED_DATAGRAM,
    UNCOVERED_CALL,
    CONNECTION_REFUSED,
    CONNECTION_LOST,
    CONNECTION_DISPUTED,
    SEGMENT_REPEATED,
    SKIPPED_NEIGHBOUR,
    REQUEST_IN_RESTART
  }

  /** A monotonic clock. */
  long nowNs();

  /** Sends a note to the edge switch of the client with this address and port. */
  void toEdge(Host client, long socket, long number, byte[] note);

  /** Sends a note to the member with this node id. */
  void toMember(int node, byte[] note);

  void toClient(byte[] frame);

  /** Asks the leader to order a tick or a cut, which may be lost; false if no leader is known. */
  boolean propose(byte[] tick);

  /** Orders a frame that the edge has made of a local client's segments or datagrams. */
  void order(byte[] frame);

  /** Sends a frame to a local service host; false if its port cannot take one now. */
  boolean toHost(Host host, byte[] frame);

  void noted(HostEvent event);

  /**
   * For observers: the switch has accepted a host's report that its server has finished this step.
   */
  default void finished(Host host, long step) {}

  void count(Count what);

  /** Reads a register: a number that outlasts the switch's process, and is initially 0. */
  long register(int index);

  void setRegister(int index, long value);
}
