/**
 * The user's servers: their commands, environment, files, archives and images.
 *
 * <p>The bridge knows these servers only as {@code UserServers}. {@code ServerImages} runs CRIU.
 *
 * <p>Start in {@code MachineServers}, which runs as root in the process of the servers.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.server;

import org.jspecify.annotations.NullMarked;
