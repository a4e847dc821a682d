package io.quorate.trunk;

/** The result of sending a message. With any result but {@link #QUEUED}, it was not sent. */
public enum SendResult {
  /** The message will arrive unless the connection breaks first. */
  QUEUED,
  /**
   * The peer's queue is at its limit; {@link PeerListener#writable} follows when it has drained.
   */
  QUEUE_FULL,
  /** The peer is known but not connected. */
  PEER_DOWN,
  /** No peer has this id: it was never added, or it was removed. */
  UNKNOWN_PEER,
  /** The payload exceeds this trunk's or the peer's limit on messages. */
  TOO_LARGE,
  /** This trunk is closed. */
  CLOSED
}
