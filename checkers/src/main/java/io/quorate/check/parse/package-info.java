/**
 * The syntax of histories: EDN, JSON and Jepsen's log. Parsers pass the fields of each event to an
 * {@code EventSink}, which decides what they mean. Start at {@code Parsers}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.parse;

import org.jspecify.annotations.NullMarked;
