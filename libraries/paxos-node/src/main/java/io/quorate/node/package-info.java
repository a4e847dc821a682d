/**
 * Replicated state machines in ordinary programs. A {@link io.quorate.node.Node} has one port and
 * one write-ahead log, and is a member of any number of {@link io.quorate.node.Group}s.
 *
 * <p>The work is done in the packages below this one: start at {@code engine}, and follow a command
 * through {@code commands}. An operator's tools use {@link io.quorate.node.DataDirectory}, which
 * reaches a running node through its {@code OwnerServer}.
 *
 * <p><b>State machines.</b> A state machine implements one or more of these interfaces:
 *
 * <ul>
 *   <li>{@code StateMachine} gives snapshots in one step, which suits a few megabytes.
 *   <li>{@code PiecewiseStateMachine} gives snapshots of up to 2 GiB, in pieces between commands.
 *   <li>{@code StreamingStateMachine} gives snapshots of any size: another thread streams an
 *       immutable view from {@code freeze()}.
 *   <li>{@code FrozenQueryMachine} gives large queries on another thread.
 *   <li>{@code StampedStateMachine} gives the slot and the logged time of each command.
 *   <li>{@code DigestedStateMachine} gives its digest on another thread, and with a version.
 * </ul>
 *
 * <p><b>Formats.</b> The change of a group's format is itself an entry of the log. Format 3 lets
 * heartbeats overtake bulk data.
 *
 * <p><b>Time and leases.</b> A {@code StampedStateMachine} gets the <i>logged time</i> of each
 * command, which is the same at all members. If a state machine measures a lease in logged time,
 * the lease never ends early, provided that the leaders' monotonic clocks are right. The lease can
 * end late, since logged time stands still without a leader. A state machine sees the time only in
 * commands, so propose a command from time to time while any lease is active.
 *
 * <p><b>Older formats.</b> Format 1 allows commands of up to 63 KiB, and format 2 allows up to 2
 * MiB. Format 3 adds learners, logged time, terms and the comparison of states. Format 4 ends a
 * change of the members with one no-op in place of up to 256. With formats 1 and 2, set {@code
 * election-timeout} above the time that your longest command needs on the slowest link.
 *
 * <p><b>Fail-over.</b> Replacing a silent leader takes one to two election timeouts, or up to eight
 * if that leader has stalled before.
 *
 * <p><b>Retries.</b> Each start of a node opens a session. A group keeps up to 128 sessions, and up
 * to 8 MiB of results that callers have not yet received. Beyond these limits, the outcome of a
 * retry is unknown.
 *
 * <p><b>A group's name.</b> To use a group's name again, call {@code delete} at every node first.
 * {@code leave} is not enough, because it keeps the data.
 *
 * <p><b>Comparing states.</b> Every {@code compare-interval}, members compare the results of {@code
 * digest()}. A member stops if a majority of the voters agree on another digest. It does not start
 * again, and gives no backup, until its data is deleted. If no majority agrees, all members keep
 * running and report a problem. A member spends at most a hundredth of its time on digests.
 *
 * <p><b>Flight Recorder.</b> Java Flight Recorder gets a node's events in the category
 * <i>Quorate</i>.
 *
 * <p>Offered to programs, except for {@code DataDirectory}, {@code FrozenQueryMachine} and {@code
 * GroupOnDisk}. See docs/built-on/nodes.md.
 */
@NullMarked
package io.quorate.node;

import org.jspecify.annotations.NullMarked;
