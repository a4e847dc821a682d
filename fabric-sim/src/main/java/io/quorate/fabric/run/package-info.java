/**
 * One run of a scenario in the simulator: builds the fabric, lets faults and workload loose, heals,
 * waits for what is pending, judges, and leaves a directory from which the run can be repeated.
 *
 * <p>Internal: may change in any version, except for {@code FailOvers}, {@code Figure}, {@code
 * Outputs}, {@code Progress}, {@code Run}, {@code RunDirectory}, {@code RunResult}, {@code
 * Scenario}, {@code ServiceVerdict} and {@code Summary}, which are offered to programs.
 */
@NullMarked
package io.quorate.fabric.run;

import org.jspecify.annotations.NullMarked;
