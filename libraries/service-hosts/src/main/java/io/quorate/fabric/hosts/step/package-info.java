/**
 * The protocol between a switch and a server in deterministic mode.
 *
 * <p>The switch sends numbered {@code Step}s, and the server answers each step with {@code
 * StepReport}s. {@code SteppedServer} is the server's side for Java programs, and the twin of the
 * preloaded library. This package knows nothing of logs, votes or switches.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.step;

import org.jspecify.annotations.NullMarked;
