/**
 * The common code for sending the log to a host, in and outside deterministic mode. A {@code Feed}
 * sends the log to one host, and submits the host's replies to the majority vote.
 *
 * <p>The feed's position is in the {@code HostRegisters}. {@code Demands} says which replies a
 * replay must give. A feed only reports what is wrong with its host; the package {@code
 * supervision} acts on the report.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.feed;

import org.jspecify.annotations.NullMarked;
