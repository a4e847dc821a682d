/**
 * Draws curves with their ranges as SVG, without fonts, a display or a network.
 *
 * <p>Start in {@link io.quorate.cli.plot.Plot}. {@code Layers} and {@code Extent} describe its
 * curves and axes in the terms of Lets-Plot, which a {@code Sheet} then calls.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.cli.plot;

import org.jspecify.annotations.NullMarked;
