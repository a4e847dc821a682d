/**
 * Commands for a running service: status, restart, backup and the skipping of a request.
 *
 * <p>Start in {@code LiveFabrics}, which finds this machine's fabrics. The time of a replay is
 * estimated from the servers' speed so far, without the time to load a saved state.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.service;

import org.jspecify.annotations.NullMarked;
