package io.quorate.sim;

/**
 * The messages of a member or a server until the last answer of a run, and the time that they took.
 *
 * @param replies of the sent messages, those to clients
 */
public record NodeWork(String node, long received, long sent, long replies, long busyNs) {}
