package io.quorate.store.service;

/**
 * What a member allows its clients.
 *
 * @param memoryBytes for all keys, their history and the leases
 * @param txnOperations in each list of a transaction
 * @param watchesPerConnection in all its streams
 */
public record StoreLimits(long memoryBytes, int txnOperations, int watchesPerConnection) {}
