/**
 * Mutual TLS by the JDK's provider, and the binding of a certificate to a trunk's id.
 *
 * <p>When the files are replaced, new connections use the new files as soon as those files match
 * each other.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.tls;

import org.jspecify.annotations.NullMarked;
