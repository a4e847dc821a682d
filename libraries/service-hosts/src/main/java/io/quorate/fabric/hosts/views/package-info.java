/**
 * Decides which hosts vote. docs/internals/service-hosts.md explains the design.
 *
 * <p>Start in {@code Tally}, the pure rule that compares one server's reply with what clients may
 * have got. An {@code Audit} applies that rule to each request of a running server, with the
 * digests that a {@code DigestFetch} brings. A {@code Seat} lets a host's replies vote in the log's
 * views. {@code ViewChanges} proposes the next view. Any proposal is safe, so its timeouts only
 * affect progress.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.hosts.views;

import org.jspecify.annotations.NullMarked;
