/**
 * How a member starts again without breaking a promise that it made before.
 *
 * <p>With its store: {@code Checkpoints} keeps the store short, {@code Replay} reads it, and {@code
 * Rejoin} compares it with the other members before the member votes. {@code StoreCheck} and {@code
 * ClusterIdentity} detect a wrong store. Without one: {@code Recovery} fetches the promise and the
 * votes from a quorum, while {@code RecoveringMember} only learns; {@code EmptyStore} tells a new
 * member from one that has lost its disk. On the other members, {@code RecoveryServer} answers, and
 * {@code IncarnationTracker} and {@code StaleIncarnations} discard the messages of earlier starts.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.paxos.restart;

import org.jspecify.annotations.NullMarked;
