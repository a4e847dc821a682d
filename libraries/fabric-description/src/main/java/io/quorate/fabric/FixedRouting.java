package io.quorate.fabric;

/**
 * Marks a fabric whose switches may run different releases, as during a rolling upgrade. All of
 * them must choose the same paths, so they route as every release does. Frames take the path with
 * the fewest links, and requests go to the nearest member. No file has this mark.
 */
public final class FixedRouting {

  private FixedRouting() {}

  /** A marked copy. */
  public static Fabric of(Fabric fabric) {
    return fabric.with(LaterKeys.in(fabric.expect()).withFixedRouting());
  }

  public static boolean isIn(Fabric fabric) {
    return LaterKeys.in(fabric.expect()).hasFixedRouting;
  }
}
