/**
 * Certificates in PEM files, which may be renewed while a server runs: see {@code RenewedTls}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.pem;

import org.jspecify.annotations.NullMarked;
