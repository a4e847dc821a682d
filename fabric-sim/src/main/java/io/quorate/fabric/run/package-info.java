/**
 * One run of a scenario in the simulator: builds the fabric, lets faults and workload loose, heals,
 * waits for what is pending, judges, and leaves a directory from which the run can be repeated.
 *
 * <p>{@code RunLoop} drives a {@code Simulation} of switches, nodes ({@code NodeRun}) or a plain
 * network. A nemesis watches a {@code Rehearsal}, which then continues as the seed's run. With
 * costs, {@code Saturation} suspends the liveness bounds while a queue stays busy.
 *
 * <p>In a run of Paxos with faults, the seed turns on features of live fabrics. Even seeds put
 * several messages into one frame. Seeds 6 and 7, modulo 8, authenticate frames. With seeds 2 and
 * 5, modulo 8, all switches have the fast path, and with 3 and 4 some have.
 *
 * <p>After healing, the time allowed for an answer is the sum of 20 maximum election timeouts, 10
 * maximum client timeouts and, with service hosts, 10 reply timeouts. Many clients get more time,
 * and so do the habits {@code own} and {@code slow-looks}.
 *
 * <p>Internal: may change in any version, except for {@code FailOvers}, {@code Figure}, {@code
 * Outputs}, {@code Progress}, {@code Run}, {@code RunDirectory}, {@code RunResult}, {@code
 * Scenario} and {@code ServiceVerdict}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.run;

import org.jspecify.annotations.NullMarked;
