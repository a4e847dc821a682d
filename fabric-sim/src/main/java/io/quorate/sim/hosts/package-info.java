/**
 * The service hosts of a simulated run: their servers, those servers' habits, and the checks on
 * them.
 *
 * <p>Start in {@code HostsRun}. {@code ClockedHosts} adds deterministic mode, and {@code
 * StreamsRun} adds TCP. These classes see the rest of the run only through {@code Surroundings}.
 *
 * <p>In deterministic mode, the switches' clocks are up to 300 ms off, and each clock jumps once.
 * The run also checks these rules:
 *
 * <ul>
 *   <li>All servers get the same steps with the same time and seed. That time never goes backwards,
 *       and is never ahead of all switch clocks.
 *   <li>A client gets only datagrams that an unreplicated server would send, each at most once.
 *       Without faults and full queues, the client gets them all.
 *   <li>A timer that is due on all clocks fires within a reply timeout before the first fault, and
 *       within the liveness bound after healing.
 *   <li>In a final second without clients, the log gets at most two ticks that fire no timer.
 *   <li>With TCP, bytes arrive once and in order. A connection may break only when its edge fails,
 *       a server is saved, one of its requests is skipped, or after 30 s of silence. When a client
 *       is gone, its connection ends at the servers too.
 * </ul>
 *
 * <p>A run of a lasting service fails if a host is given up, or if the members skip a step that a
 * host has finished. It also fails if two hosts pause for images at once before the first fault. A
 * simulated operator runs {@code live skip} when needed. Skipping takes time, so the liveness bound
 * applies at least 1.25 s after a fatal request has crashed a server. After healing, a host gets
 * that extra time only for its first two crashes at the same request.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.hosts;

import org.jspecify.annotations.NullMarked;
