/**
 * Planned changes to a group: who is in it, and who leads it.
 *
 * <p>Start with {@code state.Epochs}, which has the rule and the argument for it. A change then
 * passes through {@code WaitingChange} (with {@code QuorumCheck}) before it is proposed, {@code
 * Reconfiguration} when it is delivered, and {@code Transition} until it is in force. {@code
 * HandOver} transfers leadership, at the request of an operator, of {@code Retirement} or of {@code
 * PreferredLeader}. {@code SharedRules} keeps out members that have other settings.
 *
 * <p>A membership change takes effect one window of slots after it is decided. The window is the
 * number of slots that a replica holds in memory. So a replica knows the acceptors of every slot
 * that it handles. Old and new quorums need not intersect. The leader fills what its clients have
 * not used of that window with one range of no-ops ({@code message.HighestVotes}).
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.paxos.membership;

import org.jspecify.annotations.NullMarked;
