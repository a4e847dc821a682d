/**
 * Records the hosts' replies, and checks them. docs/internals/service-hosts.md explains the design.
 *
 * <p>Start in {@code Tally}, the pure rule that compares one server's reply with what clients may
 * have got. An {@code Audit} applies that rule to each request of a running server, with the
 * digests that a {@code DigestFetch} brings. A {@code Seat} lets a host's replies vote. {@code
 * ViewChanges} writes into the log whose hosts vote after a change of the group.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.audit;

import org.jspecify.annotations.NullMarked;
