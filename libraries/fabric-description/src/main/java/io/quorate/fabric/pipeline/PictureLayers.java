package io.quorate.fabric.pipeline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/**
 * Lays out the apps of a pipeline in layers, each below all that lead to it. A line that passes a
 * layer has a place of its own there, so that it crosses no app (Sugiyama, Tagawa and Toda, 1981).
 */
final class PictureLayers {

  private static final int SWEEPS = 8;

  /** With more waypoints than this, all lines are drawn straight. */
  private static final int PASSES_MAX = 2_000;

  /**
   * A line from an app to one further down.
   *
   * @param lookup true if it was drawn for a look-up, which leads from the lower end up
   * @param places from the upper app to the lower one, and between them where it passes
   */
  record Line(boolean lookup, List<Place> places) {
    private int layers() {
      return places.getLast().layer - places.getFirst().layer;
    }
  }

  /** A place in a layer: an app's, or one where a line passes. */
  static final class Place {
    final int layer;
    final @Nullable App app;

    /** How many stand to its left. */
    private int index;

    private final List<Place> upper = new ArrayList<>();
    private final List<Place> lower = new ArrayList<>();

    private Place(int layer, @Nullable App app) {
      this.layer = layer;
      this.app = app;
    }
  }

  private final List<List<Place>> layers = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();

  PictureLayers(PipelineDesign design) {
    SequencedMap<String, Place> places = new LinkedHashMap<>();
    int earlier = 0;
    for (App app : design.apps()) {
      int layer = places.isEmpty() ? 0 : layerBelow(design, app, places);
      // An unreachable app is placed among the apps with similar table numbers.
      earlier = layer == 0 && !places.isEmpty() ? Math.max(1, earlier) : layer;
      places.put(app.name(), place(earlier, app));
    }
    List<Line> ends = new ArrayList<>();
    for (App app : design.apps()) {
      app.gotos().forEach(to -> ends.add(new Line(false, places(app.name(), to, places))));
      app.lookups().forEach(to -> ends.add(new Line(true, places(to, app.name(), places))));
    }
    int passes = ends.stream().mapToInt(each -> each.layers() - 1).sum();
    ends.forEach(each -> lines.add(passes > PASSES_MAX ? each : passing(each)));
    for (Line line : lines) {
      for (int i = 1; i < line.places().size(); i++) {
        line.places().get(i - 1).lower.add(line.places().get(i));
        line.places().get(i).upper.add(line.places().get(i - 1));
      }
    }
    for (int sweep = 0; sweep < SWEEPS; sweep++) {
      arrange(sweep % 2 == 0);
    }
  }

  private static List<Place> places(
      String upper, String lower, SequencedMap<String, Place> places) {
    return List.of(
        Objects.requireNonNull(places.get(upper)), Objects.requireNonNull(places.get(lower)));
  }

  /** 0 if no app above leads to it. */
  private static int layerBelow(
      PipelineDesign design, App app, SequencedMap<String, Place> places) {
    int layer = 0;
    for (App other : design.apps()) {
      Place above = places.get(other.name());
      if (above != null
          && (other.gotos().contains(app.name()) || app.lookups().contains(other.name()))) {
        layer = Math.max(layer, above.layer + 1);
      }
    }
    return layer;
  }

  private Place place(int layer, @Nullable App app) {
    while (layers.size() <= layer) {
      layers.add(new ArrayList<>());
    }
    Place place = new Place(layer, app);
    place.index = layers.get(layer).size();
    layers.get(layer).add(place);
    return place;
  }

  /** The same line with a place in each layer between its ends. */
  private Line passing(Line line) {
    List<Place> places = new ArrayList<>();
    places.add(line.places().getFirst());
    for (int i = 1; i < line.layers(); i++) {
      places.add(place(line.places().getFirst().layer + i, null));
    }
    places.add(line.places().getLast());
    return new Line(line.lookup(), places);
  }

  /** Puts each place near the middle of those that it has lines to. */
  private void arrange(boolean downwards) {
    for (List<Place> layer : downwards ? layers : layers.reversed()) {
      SequencedMap<Place, Double> middles = new LinkedHashMap<>();
      for (Place place : layer) {
        List<Place> others = downwards ? place.upper : place.lower;
        double own = share(place);
        middles.put(place, others.stream().mapToDouble(this::share).average().orElse(own));
      }
      layer.sort(Comparator.comparingDouble(place -> middles.getOrDefault(place, 0.0)));
      for (int i = 0; i < layer.size(); i++) {
        layer.get(i).index = i;
      }
    }
  }

  /** How far to the right a place is in its layer, from 0 to 1. */
  private double share(Place place) {
    List<Place> layer = layers.get(place.layer);
    return (place.index + 0.5) / layer.size();
  }

  /** From the top, each from the left. */
  List<List<Place>> layers() {
    return layers;
  }

  List<Line> lines() {
    return lines;
  }
}
