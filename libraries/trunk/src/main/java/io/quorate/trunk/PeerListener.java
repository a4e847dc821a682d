package io.quorate.trunk;

/** Is notified of changes to peers. Runs on the trunk's thread and must not block. */
public interface PeerListener {

  /** A connection is ready; comes before its first message. */
  default void up(int peer, int applicationVersion) {}

  /** The connection has ended, and the last messages queued for it may be lost. */
  default void down(int peer, String reason) {}

  /** The peer's queue, which was full or at its high water mark, has fallen to the low one. */
  default void writable(int peer) {}
}
