/**
 * Decodes text as people save it, in any common encoding, and escapes it for terminals and logs. It
 * knows no file format.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.base.text;

import org.jspecify.annotations.NullMarked;
