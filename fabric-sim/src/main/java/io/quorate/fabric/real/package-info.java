/**
 * Real server processes behind the simulated hosts. Start at {@code RealCopies}: two processes take
 * each new step, and must agree. Each simulated host is a {@code RepeatingHost}, which repeats
 * their reports, so a host's restart or save costs no process. {@code HangProbe} finds a server
 * that still takes steps, but serves nobody.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.real;

import org.jspecify.annotations.NullMarked;
