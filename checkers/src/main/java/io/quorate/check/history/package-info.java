/**
 * Histories: their events, operations and values, and how they are recorded, read and written. No
 * checking happens here. The reader leaves the syntax of the formats to {@code check.parse}, and
 * the conventions of other tools to {@code check.guess}.
 *
 * <p>Offered to programs, except for {@code Ambiguous}, {@code Canonical}, {@code ReplyClaims},
 * {@code Declaration}, {@code HistoryBuilder}, {@code HistoryInternals} and {@code Rekeyed}; {@code
 * docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.check.history;

import org.jspecify.annotations.NullMarked;
