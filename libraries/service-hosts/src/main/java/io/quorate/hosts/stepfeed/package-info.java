/**
 * The feed of a server in deterministic mode, which gets numbered steps and reports what each step
 * has caused.
 *
 * <p>Start in {@code StepFeed}. {@code StepVotes} makes votes of the reports, and {@code StepProof}
 * compares a replay with the replies that clients have got. A server's time comes from the log, so
 * the {@code Ticker} has a tick ordered whenever a timer is due and no request comes.
 *
 * <p>The client's switch writes its time of day into each request. The log's time is the highest
 * time so far. An idle server's ticks are delayed, so that the log grows by only about 1,500 ticks
 * a day. A replay does not wait for timers. If more than 10,000 timers are due in one step, each
 * remaining timer fires late, and only once.
 *
 * <p>A datagram to an address of no client goes to the sender of the request, because a DHCP server
 * may answer to another address of its relay. A shared step has several senders, so such a server
 * gets no more shared steps.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.stepfeed;

import org.jspecify.annotations.NullMarked;
