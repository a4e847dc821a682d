/**
 * Reads text files in any common encoding and writes them atomically. Knows no file format.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.text;

import org.jspecify.annotations.NullMarked;
