/**
 * Presents verdicts as minimal failing windows and HTML pages. The page's shell and its history
 * part are here; the page of a run adds its own parts to them.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.check.report;

import org.jspecify.annotations.NullMarked;
