package io.quorate.cli.plot;

/** SVG elements that take the plot's whole width, and their height in pixels. */
record Block(String svg, int height) {}
