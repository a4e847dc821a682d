package io.quorate.cli.plot;

import java.util.List;

/** Points that are joined in the given order. Curves with one name share colour and marker. */
public record Curve(String name, Stroke stroke, List<Point> points) {
  private static final int MARKERS_MAX = 40;

  public Curve {
    points = List.copyOf(points);
  }

  /** A series has no markers, and a band for its range. */
  boolean isSeries() {
    return points.size() > MARKERS_MAX;
  }
}
