/**
 * Operates live fabrics and their servers. This package has only the error that the others throw.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations;

import org.jspecify.annotations.NullMarked;
