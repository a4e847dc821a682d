package io.quorate.cli.plot;

/** How an axis spaces its values. */
public enum Scale {
  LINEAR,
  /** Logarithmic. A value of 0 gets a tick of its own, before all others. */
  LOG
}
