/**
 * Histories: their events, operations and values, and how they are recorded, read and written. No
 * checking happens here. The reader leaves the syntax of the formats to {@code check.parse}, and
 * the conventions of other tools to {@code check.guess}.
 *
 * <p>Events are ordered by {@code index}, or else by line. If their times contradict the order of
 * the lines, and the verdict depends on which order is right, the history is rejected.
 *
 * <p>The first invocation of a run's history has a field such as {@code :quorate {:format 2, :model
 * "kv"}}. If the reply to a write says something about its key, the completion has a <i>claim</i>,
 * such as {@code :quorate-claim ["old" "a"]}. Explanations print that claim as {@code #old "a"}.
 * Other tools ignore both fields. {@link History#claimOf} returns the claim, and a model gets it as
 * the {@link Call#output}. The claims are:
 *
 * <ul>
 *   <li>{@code old}, {@code new}: the key's value before or after the call. A number is the length
 *       of that value.
 *   <li>{@code existed}: whether the key had a value.
 *   <li>{@code mismatch}: a cas did not find the expected value. With {@code true}, the key had
 *       another value.
 *   <li>{@code impossible}: the protocol does not allow the reply.
 * </ul>
 *
 * <p><b>Formats.</b> The reader detects the format from a file's content, even if the file is
 * gzipped. Clients have numbers. Events of a named process, such as {@code :nemesis}, are
 * annotations.
 *
 * <p>Internal: may change in any version, except for {@code Annotation}, {@code Call}, {@code
 * Event}, {@code EventType}, {@code History}, {@code HistoryRecorder}, {@code Operation}, {@code
 * Outcome} and {@code Tagged}, which are offered to programs.
 */
@NullMarked
package io.quorate.check.history;

import org.jspecify.annotations.NullMarked;
