package io.quorate.cli.plot;

/** Where a curve's values come from. */
public enum Stroke {
  MEASURED,
  /** Drawn dashed, in the colour of the measured curve with the same name. */
  PREDICTED
}
