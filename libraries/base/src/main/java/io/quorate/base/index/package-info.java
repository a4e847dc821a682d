/**
 * Maps with primitive keys, for lookups that happen for every frame or slot. They know nothing of
 * fabrics.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.index;

import org.jspecify.annotations.NullMarked;
