package io.quorate.cli.plot;

import java.util.List;

/**
 * One axis of a plot.
 *
 * @param title the quantity with its unit
 * @param categories if there are any, a value is an index into them, and the scale does not apply
 */
public record Axis(String title, Scale scale, List<String> categories) {
  public Axis {
    categories = List.copyOf(categories);
  }
}
