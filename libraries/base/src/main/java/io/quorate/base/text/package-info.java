/**
 * Decodes text as UTF-8, or as its byte-order mark says, and escapes it for terminals and logs. It
 * knows no file format.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.text;

import org.jspecify.annotations.NullMarked;
