/**
 * The feed of a server in deterministic mode, which gets numbered steps and reports what each step
 * has caused.
 *
 * <p>Start in {@code StepFeed}. {@code StepVotes} makes votes of the reports, and {@code StepProof}
 * compares a replay with the replies that clients have got. A server's time comes from the log, so
 * the {@code Ticker} has a tick ordered whenever a timer is due and no request comes.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.stepfeed;

import org.jspecify.annotations.NullMarked;
