/**
 * Tries every order of events in a small {@link io.quorate.fabric.explore.SearchScope}; see {@code
 * docs/explore.md}. Read from the bottom up: an {@code Actor} is the code under test, {@code
 * ActorHost} gives it a disk and crashes it, {@code LocalStates} numbers its states and remembers
 * its steps, {@code Moves} adds its inbox, and {@code StateSearch} visits the states of the whole
 * group. {@code ShortestRun} writes the run to a violation.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.explore;

import org.jspecify.annotations.NullMarked;
