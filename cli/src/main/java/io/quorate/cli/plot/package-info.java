/**
 * Draws curves with their ranges as SVG, without fonts, a display or a network.
 *
 * <p>Start in {@link io.quorate.cli.plot.Plot}. A {@code Ruler} chooses an axis's ticks, {@code
 * Panel} places the curves, and {@code Legend} explains them. Both draw on a {@code Sheet}, the
 * only class that knows Lets-Plot. Users' text never reaches that library, which would read markup
 * in it.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.cli.plot;

import org.jspecify.annotations.NullMarked;
