/**
 * The feed of a server in deterministic mode, which gets numbered steps and reports what each step
 * has caused.
 *
 * <p>Start in {@code StepFeed}. {@code StepVotes} makes votes of the reports, and {@code StepProof}
 * compares a replay with the replies that clients have got. The {@code Ticker} moves the log's
 * clock.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.stepfeed;

import org.jspecify.annotations.NullMarked;
