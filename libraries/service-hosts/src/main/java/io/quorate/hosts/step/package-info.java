/**
 * The protocol between a switch and a server in deterministic mode.
 *
 * <p>The switch sends numbered {@code Step}s, and the server answers each step with {@code
 * StepReport}s. {@code SteppedServer} is the server's side for Java programs, and the twin of the
 * preloaded library. This package knows nothing of logs, votes or switches.
 *
 * <p>A restarted server accepts steps only from the beginning of the log, so it cannot answer from
 * an empty state. Lost and doubled steps do no harm. Steps carry the seed from which ChaCha20
 * generates the server's random bytes, so only the server's switch may send steps.
 *
 * <p>A replay rebuilds a server only under the {@code Revision} that wrote the log. Revision 1
 * replaces functions of the C library instead of system calls. In that revision a file's time does
 * not move, a reset looks like a close, and all options of TCP are ignored. {@code $SERVER_DIR}
 * differs between hosts, and {@code fork} and {@code getpid} give different ids for one process.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.step;

import org.jspecify.annotations.NullMarked;
