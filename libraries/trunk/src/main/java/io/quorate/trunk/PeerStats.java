package io.quorate.trunk;

import io.quorate.trunk.config.Address;
import org.jspecify.annotations.Nullable;

/**
 * The state and the counters of one peer.
 *
 * @param id its id
 * @param address its configured address, if it has one
 * @param up whether it is connected
 * @param writable whether it is up and its queue is not congested
 * @param downReason why the last connection or attempt ended; empty while it is up
 * @param processId its process id; 0 before the first connection
 * @param connections how often it has come up
 * @param queuedBytes what waits to be written to it
 * @param sent what was written to it
 * @param received what arrived from it
 * @param acknowledged the sent messages whose arrival it has confirmed
 * @param refused the sent messages for which it had no endpoint
 * @param dropped the messages never written: too large, its queue full, or the peer down
 * @param clock its clock compared with ours; null while it is down, and until its first heartbeat
 */
public record PeerStats(
    int id,
    @Nullable Address address,
    boolean up,
    boolean writable,
    String downReason,
    int processId,
    long connections,
    long queuedBytes,
    Traffic sent,
    Traffic received,
    long acknowledged,
    long refused,
    long dropped,
    @Nullable ClockSample clock) {}
