/**
 * Parses and formats times, sizes and rates, for every file and option. Common notations are
 * accepted unless they are ambiguous. It knows no file format: callers add the position of an error
 * and check the range.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.unit;

import org.jspecify.annotations.NullMarked;
