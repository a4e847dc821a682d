package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.List;

/** The sentences under a plot: what its signs mean, and what it cannot show. */
final class Notes {
  private Notes() {}

  static List<String> of(Plot plot) {
    List<String> notes = new ArrayList<>(List.of(signs(plot)));
    plot.periods().forEach(each -> notes.add("Grey: " + each.text() + "."));
    if (plot.curves().isEmpty()) {
      notes.add("There are no points.");
    }
    for (Curve curve : plot.curves()) {
      String name = curve.name() + (curve.stroke() == Stroke.PREDICTED ? " (predicted)" : "");
      List<Point> hidden = curve.points().stream().filter(each -> !plot.shows(each)).toList();
      if (curve.points().isEmpty()) {
        notes.add("There are no points of " + name + ".");
      } else if (!hidden.isEmpty()) {
        notes.add(
            "Not drawn, for lack of a value on the axes: %s of %s %s of %s%s%s."
                .formatted(
                    hidden.size(),
                    curve.points().size(),
                    curve.points().size() == 1 ? "point" : "points",
                    name,
                    counted(hidden, Mark.OVERLOADED, "overloaded"),
                    counted(hidden, Mark.FAILED, "failed")));
      }
    }
    return notes;
  }

  private static String signs(Plot plot) {
    List<String> signs = new ArrayList<>();
    if (plot.curves().stream().anyMatch(each -> each.stroke() == Stroke.PREDICTED)) {
      signs.add((plot.hasBars() ? "Pale" : "Dashed") + ": predicted.");
    }
    if (plot.shown().anyMatch(each -> each.mark() == Mark.FITTED)) {
      signs.add("Boxed: used for the fit.");
    }
    if (plot.shown().anyMatch(each -> each.mark() == Mark.OVERLOADED)) {
      signs.add("Circled: overloaded.");
    }
    if (plot.shown().anyMatch(each -> each.mark() == Mark.FAILED)) {
      signs.add("Crossed out: failed.");
    }
    if (plot.shown().anyMatch(each -> each.x().hasSpread() || each.y().hasSpread())) {
      boolean hasBands = plot.curves().stream().allMatch(Curve::isSeries);
      signs.add((hasBands ? "Bands" : plot.hasBars() ? "Lines" : "Bars") + ": min to max.");
    }
    return String.join(" ", signs);
  }

  private static String counted(List<Point> points, Mark mark, String word) {
    long count = points.stream().filter(each -> each.mark() == mark).count();
    return count == 0 ? "" : "; " + count + " " + word;
  }
}
