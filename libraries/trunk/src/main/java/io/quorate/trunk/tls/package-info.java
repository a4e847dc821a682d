/**
 * Mutual TLS by the JDK's provider, and the binding of a certificate to a trunk's id.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.tls;

import org.jspecify.annotations.NullMarked;
