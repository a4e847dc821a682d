/**
 * Presents verdicts as minimal failing windows and HTML pages. The page's shell and its history
 * part are here; the page of a run adds its own parts to them.
 *
 * <p>Offered to programs, except for {@code Page}, {@code HistoryPart} and {@code Findings}, which
 * are internal; {@code docs/guarantees/releases.md} says what is promised.
 */
@NullMarked
package io.quorate.check.report;

import org.jspecify.annotations.NullMarked;
