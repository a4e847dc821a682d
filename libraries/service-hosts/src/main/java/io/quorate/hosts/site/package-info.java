/**
 * The fabric as one switch sees it, and what the switches tell each other.
 *
 * <p>{@code Site} has the facts that never change, among them the <em>patience</em>, which the
 * manual calls the reply timeout. A {@code Note} is a message between switches. With notes, {@code
 * LogRepair} copies missing entries from other members, and {@code DigestFetch} copies their {@code
 * ReplyDigests}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.site;

import org.jspecify.annotations.NullMarked;
