/**
 * Compact lists, sorting, hashing and interning. Depends on no other package.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.collect;

import org.jspecify.annotations.NullMarked;
