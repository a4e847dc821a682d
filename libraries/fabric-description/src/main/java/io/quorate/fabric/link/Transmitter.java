package io.quorate.fabric.link;

/** Limits the bandwidth of one direction of a link. Time must not go back between calls. */
sealed interface Transmitter permits TransmitQueue, TokenBucket {

  /** Returned by {@link #departureNs} when the frame must be dropped. */
  long FULL = -1;

  /** Accepts a frame, and returns when its last bit leaves, or {@link #FULL}. */
  long departureNs(long nowNs, int frameBytes);

  /** The frames that take a place in the queue. */
  int waiting(long nowNs);

  /** True if a frame would not be refused. */
  boolean hasRoom(long nowNs);

  /** Empties the queue after carrier loss. */
  void clear();
}
