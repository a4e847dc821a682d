package io.quorate.cli.plot;

/** How the runs behind a point ended. */
public enum Mark {
  FINE,
  /** The prediction was fitted to it. Drawn with a box around its marker. */
  FITTED,
  /** Drawn with a ring around its marker. */
  OVERLOADED,
  /** Drawn with a cross over its marker. */
  FAILED
}
