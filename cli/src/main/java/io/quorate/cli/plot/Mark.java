package io.quorate.cli.plot;

/** How the runs behind a point ended. */
public enum Mark {
  FINE,
  /** Drawn with a ring around its marker. */
  OVERLOADED,
  /** Drawn with a cross over its marker. */
  FAILED
}
