/**
 * Runs a user's real server under the preloaded library, without root and without a switch. The
 * simulator, the test kit and {@code qualify} give the server its steps. Start with {@link
 * io.quorate.hosts.process.ServerProcess}.
 *
 * <p>This package is a driver: it has processes, threads and the real clock, and decides nothing
 * about a run.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.process;

import org.jspecify.annotations.NullMarked;
