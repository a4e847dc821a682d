/**
 * How a member that is behind gets the values that it has missed, or a snapshot in their place.
 *
 * <p>Read {@code CatchUp} first: it requests them, paced by {@code FlowControl}, and takes a
 * snapshot through {@code Download} and {@code SnapshotInstallation}. On the other side {@code
 * RepairServer} and {@code Snapshots} answer, paced by {@code RepairQueue}. {@code StateCopies}
 * copies the state over many steps, and {@code LogRetention} and {@code TrailingLog} decide which
 * values stay in memory.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.paxos.catchup;

import org.jspecify.annotations.NullMarked;
