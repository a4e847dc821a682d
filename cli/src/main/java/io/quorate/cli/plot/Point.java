package io.quorate.cli.plot;

/** One point of a curve, with its range in both directions. */
public record Point(Range x, Range y, Mark mark) {}
