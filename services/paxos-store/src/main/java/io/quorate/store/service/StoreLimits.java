package io.quorate.store.service;

/**
 * What a member allows its clients.
 *
 * @param memoryBytes for all keys, their history and the leases
 * @param txnOperations in each list of a transaction
 * @param watchesPerConnection in all its streams
 * @param requestBytes of one write
 */
public record StoreLimits(
    long memoryBytes, int txnOperations, int watchesPerConnection, int requestBytes) {

  /** etcd's default. */
  public static final int USUAL_REQUEST_BYTES = 1536 << 10;

  /** With the usual limit on a write. */
  public StoreLimits(long memoryBytes, int txnOperations, int watchesPerConnection) {
    this(memoryBytes, txnOperations, watchesPerConnection, USUAL_REQUEST_BYTES);
  }
}
