/**
 * What the two feeds share. A {@code Feed} sends the log to one host, and makes votes of the
 * replies.
 *
 * <p>The feed's position is in the {@code HostRegisters}. {@code ProofRange} says which replies the
 * host must repeat. A feed only reports what is wrong with its host; the package {@code
 * supervision} acts on the report.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.feed;

import org.jspecify.annotations.NullMarked;
