/**
 * Tries every order of events in a small {@link io.quorate.sim.explore.SearchScope}; see {@code
 * docs/test/explore.md}. Read from the bottom up: an {@code Actor} is the code under test, {@code
 * ActorHost} gives it a disk and crashes it, {@code LocalStates} numbers its states and remembers
 * its steps, {@code Moves} adds its inbox, and {@code StateSearch} visits the states of the whole
 * group. {@code ShortestRun} writes the run to a violation.
 *
 * <p>Members are never copied. A member's state is kept as the inputs that first led to it, and is
 * made again by repeating them. Its step for an input is run once and then remembered, so a state
 * of the group is a few numbers, and most steps are lookups. States are visited in the order of
 * their distance from the start.
 *
 * <p>Three reductions skip states that cannot change the verdict:
 *
 * <ul>
 *   <li>A step that sends nothing and matters to no rule of the group is put off until just before
 *       its member's next step that does.
 *   <li>A message is lost only if another waits behind it, since otherwise it may as well be late.
 *   <li>After the last crash that the scope allows, states that differ only in their disks are one.
 * </ul>
 *
 * <p>For Quorate's own replica, start at {@code NamedScope}. {@code FirstState} plays a scope's
 * {@code Opening}. {@code ReplicaActor} steps the replica, and {@code EffectActs} says what its
 * effects establish. {@code AcceptorRules} checks each member alone. {@code PaxosPast} compares all
 * that members deliver, hold and answer with the {@code ChosenLog}, which follows from their votes.
 *
 * <p>States are compared by 128-bit hashes. With a billion states, the chance that a collision
 * hides a state is below 1e-20. A shared object is not distinguished from an equal copy. The test
 * kit's {@code ExplorationTest} compares the numbers of states of two-phase commit with
 * Stateright's.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.sim.explore;

import org.jspecify.annotations.NullMarked;
