package io.quorate.cli.plot;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** An axis with the values that it must hold. */
final class Extent {
  private static final double MAGNITUDE_MAX = 1e100;

  /** Lets-Plot cuts off the label of a tick after so many characters. */
  private static final int LABEL_CHARS_MAX = 20;

  private static final int TICKS_MAX = 8;

  private final Axis axis;
  private final boolean isVertical;
  private final boolean isLog;
  private final double least;
  private final double greatest;
  private final boolean hasZeroAmongLogs;

  /** The values of a few whole settings, such as 3, 5 and 7 members; otherwise empty. */
  private final List<Double> settings;

  Extent(Axis axis, List<Range> ranges, boolean isVertical) {
    this.axis = axis;
    this.isVertical = isVertical;
    this.isLog = axis.scale() == Scale.LOG && axis.categories().isEmpty();
    double[] values =
        ranges.stream()
            .flatMapToDouble(each -> DoubleStream.of(each.value(), each.low(), each.high()))
            .filter(each -> shows(axis, each))
            .map(each -> Math.abs(each) < 1 / MAGNITUDE_MAX ? 0 : each)
            .toArray();
    DoubleSummaryStatistics seen =
        DoubleStream.of(values).filter(each -> !isLog || each > 0).summaryStatistics();
    this.least = seen.getCount() == 0 ? 1 : seen.getMin();
    this.greatest = seen.getCount() == 0 ? 1 : seen.getMax();
    this.hasZeroAmongLogs = seen.getCount() < values.length;
    List<Double> distinct = DoubleStream.of(values).sorted().distinct().boxed().toList();
    this.settings =
        !isVertical && !hasZeroAmongLogs && suitAsTicks(distinct) ? distinct : List.of();
  }

  private boolean suitAsTicks(List<Double> values) {
    List<Double> places = values.stream().map(each -> isLog ? StrictMath.log(each) : each).toList();
    return values.stream().allMatch(each -> each == Math.rint(each) && Math.abs(each) < 10_000)
        && IntStream.range(1, places.size())
            .allMatch(at ->
                (places.get(at) - places.get(at - 1)) * TICKS_MAX
                    >= places.getLast() - places.getFirst());
  }

  /** Whether the value has a place on the axis. */
  static boolean shows(Axis axis, double value) {
    if (!axis.categories().isEmpty()) {
      return value >= 0 && value <= axis.categories().size() - 1;
    }
    return Math.abs(value) <= MAGNITUDE_MAX && (axis.scale() == Scale.LINEAR || value >= 0);
  }

  /** Where to draw a value. One beyond the others, such as infinity, lies on the last of them. */
  double place(double value) {
    return hasZeroAmongLogs && value < least ? zero() : Math.clamp(value, least, greatest);
  }

  /** A value that the axis includes: 0 if it is linear, and vertical or without a real span. */
  double anchor() {
    boolean isPoint = settings.isEmpty() && greatest - least <= Math.abs(greatest) / 1e6;
    return !isLog && (isVertical || isPoint) ? 0 : least;
  }

  /** On a logarithmic axis, 0 lies a little before the first tick. */
  private double zero() {
    List<BigDecimal> ticks = logTicks();
    double first = ticks.getFirst().doubleValue();
    return first / StrictMath.pow(ticks.getLast().doubleValue() / first, 0.2);
  }

  /** True if the two values are too close to be told apart. */
  boolean coincide(double one, double other) {
    return Math.abs(one - other) <= (isLog ? Math.max(one, other) : greatest - least) / 150;
  }

  /** The scale for Lets-Plot. */
  Map<String, Object> scale(String aesthetic, int titleChars) {
    Map<String, Object> scale = new HashMap<>();
    scale.put("aesthetic", aesthetic);
    scale.put("name", Texts.wrapped(axis.title(), titleChars));
    int count = axis.categories().size();
    if (count > 0) {
      scale.put("limits", List.of(-0.5, count - 0.5));
      scale.put("breaks", IntStream.range(0, count).asDoubleStream().boxed().toList());
      scale.put("labels", IntStream.range(0, count).mapToObj(this::category).toList());
    } else if (isLog) {
      addLogTicks(scale);
    }
    if (count == 0 && !settings.isEmpty()) {
      scale.put("breaks", settings);
      scale.put("labels", settings.stream().map(each -> String.valueOf(each.intValue())).toList());
    }
    return scale;
  }

  private String category(int index) {
    return isNumbered() ? String.valueOf(index + 1) : Texts.literal(axis.categories().get(index));
  }

  private boolean isNumbered() {
    return axis.categories().stream().anyMatch(it -> Texts.literal(it).length() > LABEL_CHARS_MAX);
  }

  /** The names of categories whose ticks have only numbers, or that the axis is interrupted. */
  List<String> notes() {
    if (hasZeroAmongLogs) {
      return List.of("The 0 of " + axis.title() + " is not to scale.");
    }
    return IntStream.range(0, isNumbered() ? axis.categories().size() : 0)
        .mapToObj(each -> category(each) + ": " + axis.categories().get(each))
        .toList();
  }

  /** The labels that Lets-Plot chooses here are false: it writes 3 for 3.16, and 0 for 0.00001. */
  private void addLogTicks(Map<String, Object> scale) {
    List<Double> breaks =
        new ArrayList<>(logTicks().stream().map(BigDecimal::doubleValue).toList());
    List<String> labels = new ArrayList<>(logTicks().stream().map(Extent::label).toList());
    if (hasZeroAmongLogs) {
      breaks.addFirst(zero());
      labels.addFirst("0");
    }
    double room = StrictMath.pow(breaks.getLast() / breaks.getFirst(), 0.04);
    scale.put("limits", List.of(breaks.getFirst() / room, breaks.getLast() * room));
    scale.putAll(Map.of("trans", "log10", "breaks", breaks, "labels", labels));
  }

  /** Round numbers, of which the first and the last enclose all values. */
  private List<BigDecimal> logTicks() {
    int from = (int) Math.floor(StrictMath.log10(least));
    int to = Math.max(from + 1, (int) Math.ceil(StrictMath.log10(greatest)));
    int stride = Math.ceilDiv(to - from, TICKS_MAX - 2);
    List<BigDecimal> ticks = new ArrayList<>();
    for (int power = from; power < to + stride; power += stride) {
      for (int digit : to - from > 2 ? new int[] {1} : new int[] {1, 2, 5}) {
        ticks.add(BigDecimal.valueOf(digit, -power));
      }
    }
    while (ticks.size() > 2 && ticks.get(ticks.size() - 2).doubleValue() >= greatest) {
      ticks.removeLast();
    }
    while (ticks.size() > 2 && ticks.get(1).doubleValue() <= least) {
      ticks.removeFirst();
    }
    return ticks;
  }

  private static String label(BigDecimal tick) {
    return Math.abs(tick.scale()) <= 4
        ? tick.toPlainString()
        : tick.unscaledValue() + "e" + -tick.scale();
  }
}
