/**
 * The common code for sending the log to a host, in and outside deterministic mode. A {@code Feed}
 * sends the log to one host, and submits the host's replies to the majority vote.
 *
 * <p>The feed's position is in the {@code HostRegisters}. {@code ProofRange} says which replies the
 * host must repeat. A feed only reports what is wrong with its host; the package {@code
 * supervision} acts on the report.
 *
 * <p>A member's log may lag, so a request that is new to the member may have been answered long
 * ago. Outside deterministic mode, {@code AnsweredElsewhere} extends a replay over such requests.
 * {@code MissedSlots} has them checked for a host that has not restarted.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.feed;

import org.jspecify.annotations.NullMarked;
