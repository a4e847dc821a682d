/**
 * Finds out why a saved run failed. It reads only the files of the run directory, so it needs
 * neither the user's classes nor a new run, and treats simulated and live runs alike.
 *
 * <p>The violation names nodes, slots or requests; if it names none, those of the last event stand
 * in. The <i>causal past</i> is everything that happened before the last events of those nodes, and
 * before what any node did about those slots: earlier events at the same node, and the departure of
 * each message that arrived. A switch that only forwards a message is not part of it. From this
 * past the story takes, while there is room:
 *
 * <ol>
 *   <li>the step that broke the rule, and the two that led to it;
 *   <li>where the slot was chosen and delivered;
 *   <li>the elections of the leaders that acted on the slot;
 *   <li>crashes, restarts and disk faults since the slot was first proposed;
 *   <li>the other messages and records about the slot;
 *   <li>faults of links, changes of the group, the named nodes' last changes of state, and each
 *       named node's last message of each type.
 * </ol>
 *
 * <p>Steps that repeat are counted. After a lack of progress, the slot is the one at which the
 * members are stuck. Only a run's first violation is explained. The time is linear in the length of
 * the timeline. Of all but its last 300,000 events, only faults, elections and events about the
 * named slots and requests are considered.
 *
 * <p>The words that introduce the faulty step say how certain the diagnosis is:
 *
 * <ul>
 *   <li>"It goes wrong at": the step broke the rule.
 *   <li>"It probably goes wrong at": the first suspicious step before two members disagreed.
 *   <li>"It has gone wrong by": the latest step that can be at fault.
 *   <li>"Progress stops at": the furthest step of an unanswered request or of the slowest member.
 *   <li>"It shows at": the operation that the model refuses. Only the page and the JSON have these
 *       words.
 * </ul>
 *
 * <p>If the bug is in the service, the story leaves Paxos out, and lists the service's last
 * requests.
 *
 * <p>In {@code explain --json}, the cause is null for a run that did not fail. Otherwise it has
 * these keys:
 *
 * <ul>
 *   <li>{@code summary}: the first sentences.
 *   <li>{@code needed-faults}: null, or an object with {@code faults}, {@code among} and {@code
 *       minimal}. The command finds these faults by repeating the run without some faults.
 *   <li>{@code rule}, {@code time-ns}, {@code slot}, {@code key}: which rule broke, when and where.
 *       The slot is -1 if there is none.
 *   <li>{@code history}, {@code operations}: the name of a history's file, and ids of operations in
 *       that history.
 *   <li>{@code events}: line numbers in the timeline, counted from 0.
 *   <li>{@code key-steps}, {@code story}: sentences, each with {@code time-ns}, {@code text} and
 *       {@code events}. The story has every step.
 * </ul>
 *
 * <p>In a story, a member <i>writes</i> when it appends a record to its log, and <i>syncs</i> when
 * the log becomes durable. Words such as {@code to all (reaches only S2; no carrier)} say who got a
 * message, and why the others did not. The story of a trial of nodes has no messages.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.cause;

import org.jspecify.annotations.NullMarked;
