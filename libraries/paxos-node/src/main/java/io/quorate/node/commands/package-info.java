/**
 * A command's way through the log.
 *
 * <p>Say a program on node 2 proposes two commands while node 1 leads. Each becomes a {@code
 * Request}. {@code Proposals} gives them the numbers 7 and 8 of its session, and sends them to node
 * 1 as one {@code Batch}, where the {@code Sequencer} packs it into a slot. Node 1 dies before node
 * 2 has seen the slot chosen, so node 2 sends the batch to the next leader too, and the log now has
 * it twice. Every member's {@code ReplicatedState} applies the first copy, and skips the second by
 * its numbers. Node 2 takes the results from its own state, so no reply crosses the network.
 *
 * <p>{@code LeaderTerm} and {@code LeaderClock} keep terms and logged time, and {@code
 * LocalQueries} answers without a slot.
 *
 * <p><b>Costs.</b> A proposal costs a round trip and a sync, which concurrent callers share. A read
 * costs one round of heartbeats, which concurrent reads share.
 *
 * <p><b>Sessions.</b> A group remembers requests in sessions, and a node opens a new session each
 * time it starts.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.commands;

import org.jspecify.annotations.NullMarked;
