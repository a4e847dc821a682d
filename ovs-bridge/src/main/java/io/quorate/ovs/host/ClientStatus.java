package io.quorate.ovs.host;

import io.quorate.fabric.client.BrokenConnection;
import io.quorate.fabric.client.ClientCounts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of the clients of one host, over all services.
 *
 * @param done true if they have made all requests of the workload, and all were answered
 * @param pending the number of unanswered requests; {@code pendingRequests} describes the first few
 * @param unsent datagrams that the host's socket did not take
 * @param unread frames that the host's raw port had no room for; null from an older process
 * @param breaks the TCP connections that have broken, at times of the machine's monotonic clock
 */
public record ClientStatus(
    boolean done,
    long pending,
    List<String> pendingRequests,
    ClientCounts counts,
    long unsent,
    @Nullable Long unread,
    List<BrokenConnection> breaks) {}
