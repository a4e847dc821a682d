/**
 * What a node tells about itself: statuses and their listeners, reports ({@code Reporter}), whether
 * members have the same state ({@code StateComparison}), problems and meters.
 *
 * <p><b>Problems.</b> A member reports a problem if its disk hangs, or its event loop is blocked,
 * for three election timeouts. The member then waits, and the others go on without it. A member
 * also reports a certificate that expires within 14 days, or whose renewal cannot be loaded. Once
 * the certificate has expired, new connections fail. The problem of a wrong certificate means that
 * one end does not trust the other's authority, or that the certificate names another id.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.status;

import org.jspecify.annotations.NullMarked;
