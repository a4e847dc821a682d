/**
 * One run of a scenario in the simulator: builds the fabric, lets faults and workload loose, heals,
 * waits for what is pending, judges, and leaves a directory from which the run can be repeated.
 *
 * <p>{@code RunLoop} drives a {@code Simulation} of switches, nodes ({@code NodeRun}) or a plain
 * network. A nemesis watches a {@code Rehearsal}, which then continues as the seed's run. With
 * costs, {@code Saturation} suspends the liveness bounds while a queue stays busy.
 *
 * <p>In a run of Paxos with faults, the seed turns on features of live fabrics. Even seeds put
 * several messages into one frame. Seeds 6 and 7, modulo 8, authenticate frames. With seeds 3 and
 * 4, modulo 8, some members lack the fast path.
 *
 * <p>After healing, the time allowed for an answer is the sum of 20 maximum election timeouts, 10
 * maximum client timeouts and, with service hosts, 10 reply timeouts. Many clients get more time,
 * and so do the habits {@code own} and {@code slow-looks}.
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
 * <p>Internal: may change in any version, except for {@code FailOvers}, {@code Figure}, {@code
 * Outputs}, {@code Progress}, {@code Run}, {@code RunDirectory}, {@code RunResult}, {@code
 * Scenario}, {@code ServiceVerdict} and {@code Summary}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.run;

import org.jspecify.annotations.NullMarked;
