/**
 * Real server processes behind the simulated hosts. Start at {@code RealCopies}: two processes take
 * each new step, and must agree. Each simulated host is a {@code RepeatingHost}, which repeats
 * their reports, so a host's restart or save costs no process. {@code HangProbe} finds a server
 * that still takes steps, but serves nobody.
 *
 * <p>A server counts as hung if it ignores a new client for a minute of its own clock, although a
 * newly started server serves that client. The two processes must always give the same answers, or
 * the run would not be reproducible.
 *
 * <p>A short run without faults comes before the first seed. The server is bad input if it answers
 * no request, or if no answer fits the workload's protocol. A greeting is not an answer. By
 * default, the server may wait for 40 s of its own clock, or compute for 120 s, before it binds its
 * port. If only the short run gets answers, the exit code is 3.
 *
 * <p>A client sends its next request when it has read all output, or after the workload's timeout.
 * With both a checked workload and a file of requests, half of the clients use the file.
 *
 * <p>A saved run has checksums of the files that the server has read at its start, so that a replay
 * can name changed files. The saved command is never run, because the directory may come from an
 * untrusted source.
 *
 * <p><b>Marks.</b> A mark after a request shows what the client did. A line in a file of requests
 * may also end with marks, with times up to 200 ms.
 *
 * <ul>
 *   <li>{@code \{split 3 5ms}}: the client sends 3 bytes, and the rest 5 ms later.
 *   <li>{@code \{slow 20ms}}: the client reads nothing for 20 ms.
 *   <li>{@code \{reset 3 5ms}}: the client sends only 3 bytes, and resets the connection 5 ms
 *       later.
 *   <li>{@code \{shutdown}}: the client ends its half of the connection, and then reads the answer.
 *   <li>{@code \{nowait}}: the client sends its next request without waiting for an answer.
 *   <li>{@code \{close}}: the client uses a new connection, or a new UDP port, for its next
 *       request.
 * </ul>
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.real;

import org.jspecify.annotations.NullMarked;
