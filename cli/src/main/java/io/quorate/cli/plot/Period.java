package io.quorate.cli.plot;

/**
 * A stretch of the x axis that is shaded grey, with a line at its start.
 *
 * @param text says under the plot what the stretch is
 */
public record Period(String text, double from, double to) {}
