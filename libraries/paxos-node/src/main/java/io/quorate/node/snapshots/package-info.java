/**
 * The user's state on disk and on its way to a member that lags. It stays outside the replica,
 * whose checkpoints are therefore small. {@code Compaction} decides when a {@code SnapshotFile} is
 * written, {@code Loader} reads it and the log at a start, and {@code CatchUpClient} fetches values
 * or a snapshot from another node's {@code CatchUpServer}.
 *
 * <p><b>When to write.</b> A member writes a snapshot when its log has become larger than the last
 * snapshot.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.snapshots;

import org.jspecify.annotations.NullMarked;
