/**
 * Replicated state machines in ordinary programs. A {@link io.quorate.node.Node} has one port and
 * one write-ahead log, and is a member of any number of {@link io.quorate.node.Group}s.
 *
 * <p>Behind these two is a deterministic engine that runs on one thread and reaches clock, network
 * and disk only through {@link io.quorate.node.spi.Environment}. Start reading at {@code
 * NodeEngine}, then {@code GroupHost} and {@code RunningMember}.
 *
 * <p>A command's way: {@code Group.propose} queues a {@code Request}. {@code Proposals} numbers and
 * batches requests, and repeats each batch until it is in the log. The leader's {@code Sequencer}
 * packs batches into slots. {@code ReplicaDriver} steps the replica and holds its effects until its
 * records are durable. Every member's {@code ReplicatedState} skips repeated batches and applies
 * the rest, so the caller's own node has the result. The user's state stays outside the replica,
 * whose checkpoints are therefore small.
 *
 * <p>A group starts with {@code Discovery} and {@code Loader}; {@code CreationGuard} keeps founders
 * from creating it twice. {@code Roster} and {@code Reconfigurer} change its members, and {@code
 * Compaction}, {@code CatchUpServer} and {@code CatchUpClient} handle snapshots.
 *
 * <p>{@code LeaderTerm} and {@code LeaderClock} keep terms and logged time. {@code Reporter} and
 * {@code StateComparison} tell how the members are doing.
 *
 * <p>{@code BackupJob} backs up a running member and {@code StoredMember} a stopped one; {@code
 * Founding} begins a new group with either. An operator's tools use {@link
 * io.quorate.node.DataDirectory}, which reaches a running node through its {@code OwnerServer}.
 *
 * <p>Offered to programs; {@code docs/nodes.md} is the manual.
 */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
