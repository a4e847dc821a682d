/**
 * Commands for a running service: status, restart, backup and the skipping of a request.
 *
 * <p>{@code ServiceRestart} has the members restart all servers from one host's files. If no server
 * works, {@code ServiceRescue} first stops the servers and chooses the files. {@code
 * AutomaticRestart} orders a restart when the log has become too long.
 *
 * <p>Start in {@code LiveFabrics}, which finds this machine's fabrics. The time of a replay is
 * estimated from the servers' speed so far, without the time to load a saved state.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.service;

import org.jspecify.annotations.NullMarked;
