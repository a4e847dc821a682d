package io.quorate.fabric.fault;

import java.util.Locale;

/** What happens to a frame that a fault names. */
public enum FrameHarm {
  DROP,
  DUPLICATE,
  /** It takes longer, and later frames wait behind it. */
  DELAY,
  /** It takes longer, and later frames overtake it. */
  HOLD;

  boolean takesTime() {
    return this == DELAY || this == HOLD;
  }

  /** The key in a fault file. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
