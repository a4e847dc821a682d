package io.quorate.cli.plot;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Fits the names of categories under the x axis. */
record CategoryLabels(List<String> names, Layout layout) {
  /** In the order of preference. */
  enum Layout {
    WRAPPED,
    /** Lets-Plot staggers, tilts or turns the names. */
    TURNED,
    /** The ticks have numbers, and a note lists the names. */
    NUMBERED
  }

  private static final int LINES_MAX = 4;
  private static final int TURNED_WIDTH_MAX = 130;
  private static final int TICKS_MAX = 20;

  static CategoryLabels of(List<String> names) {
    double slot = slot(names);
    if (names.stream().allMatch(each -> wraps(each, slot))) {
      return new CategoryLabels(names, Layout.WRAPPED);
    }
    boolean turns = names.size() <= TICKS_MAX && widest(names) <= TURNED_WIDTH_MAX;
    return new CategoryLabels(names, turns ? Layout.TURNED : Layout.NUMBERED);
  }

  private static boolean wraps(String name, double slot) {
    return widest(Arrays.asList(name.split("\\s+", -1))) <= slot
        && Font.LABEL.wrap(name, slot).size() <= LINES_MAX;
  }

  private static double slot(List<String> names) {
    return (double) Panel.INNER_WIDTH / Math.max(1, names.size()) - 6;
  }

  private static double widest(List<String> texts) {
    return texts.stream().mapToDouble(Font.LABEL::width).max().orElse(0);
  }

  /** Without categories, the ticks stay as they are. */
  List<Ruler.Tick> relabel(List<Ruler.Tick> ticks, Sheet sheet) {
    if (names.isEmpty()) {
      return ticks;
    }
    List<Ruler.Tick> labelled = new ArrayList<>();
    int stride = layout == Layout.NUMBERED ? Math.ceilDiv(names.size(), TICKS_MAX / 2 + 2) : 1;
    for (int index = 0; index < names.size(); index += stride) {
      String name = names.get(index);
      String label =
          switch (layout) {
            case WRAPPED -> sheet.standIn(Font.LABEL.wrap(name, slot(names)), 0);
            case TURNED -> sheet.standIn(List.of(name), Font.LABEL.width(name));
            case NUMBERED -> Integer.toString(index + 1);
          };
      labelled.add(new Ruler.Tick(ticks.get(index).place(), label));
    }
    return labelled;
  }

  /** The height that the labels need beyond one line. */
  int height() {
    return layout == Layout.TURNED ? (int) (widest(names) / 2) : titleMargin();
  }

  /** The part of that height of which Lets-Plot does not know. */
  int titleMargin() {
    if (layout != Layout.WRAPPED) {
      return 0;
    }
    int lines =
        names.stream().mapToInt(each -> Font.LABEL.wrap(each, slot(names)).size()).max().orElse(0);
    return Math.max(0, lines - 1) * Font.LABEL.lineHeight();
  }

  List<String> notes() {
    if (layout != Layout.NUMBERED) {
      return List.of();
    }
    return IntStream.range(0, names.size())
        .mapToObj(each -> (each + 1) + ": " + names.get(each))
        .toList();
  }
}
