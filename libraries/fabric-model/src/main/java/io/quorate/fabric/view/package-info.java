/**
 * Writes the page of a run directory: overview, topology and lanes, on the shell and history part
 * of {@code io.quorate.check.report}. The classes pack the run's files; the scripts beside them
 * draw.
 *
 * <p>The page's URL records what the user is looking at.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.view;

import org.jspecify.annotations.NullMarked;
