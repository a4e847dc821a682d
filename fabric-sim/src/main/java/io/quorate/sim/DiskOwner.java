package io.quorate.sim;

/** The callbacks of a simulated disk. */
interface DiskOwner {

  /** A record was appended, and ends at this offset. */
  default void written(long end, byte[] record) {}

  /** A sync that was asked for is done. */
  void synced(Runnable done);

  /** These bytes of the log, from this offset on, are durable from now on. */
  void durable(long from, byte[] bytes);
}
