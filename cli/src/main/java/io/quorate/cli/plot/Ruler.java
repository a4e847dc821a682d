package io.quorate.cli.plot;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The ticks of an axis, and the place of each value on it: from 0 at its start to 1 at its end. */
final class Ruler {
  /** A labelled place. */
  record Tick(double place, String label) {}

  /** The room at an end of the axis, so that no marker lies on the frame. */
  private static final double INSET = 0.035;

  /** On a logarithmic axis, the room between 0 and the other values. */
  private static final double ZERO_GAP = 0.13;

  private static final double MAGNITUDE_MAX = 1e100;
  private static final int STEPS_MAX = 6;
  private static final String PLAIN = "#,##0.################";

  private final DoubleUnaryOperator places;
  private final List<Tick> ticks;
  private final List<Double> minorTicks;
  private final List<Double> gaps;

  private Ruler(
      DoubleUnaryOperator places, List<Tick> ticks, List<Double> minorTicks, List<Double> gaps) {
    this.places = places;
    this.ticks = ticks;
    this.minorTicks = minorTicks;
    this.gaps = gaps;
  }

  /** A ruler on which these ranges fit. Without {@code fromZero}, it may begin further up. */
  static Ruler of(Axis axis, List<Range> ranges, boolean fromZero) {
    if (!axis.categories().isEmpty()) {
      return categories(axis.categories());
    }
    double[] values =
        ranges.stream()
            .flatMapToDouble(each -> DoubleStream.of(each.value(), each.low(), each.high()))
            .filter(each -> shows(axis, each))
            .map(each -> each + 0.0) // Turns -0.0 into 0.0.
            .distinct()
            .sorted()
            .toArray();
    Ruler ruler =
        switch (axis.scale()) {
          case LINEAR -> linear(values, fromZero);
          case LOG -> logarithmic(values);
        };
    return fromZero || ranges.stream().anyMatch(Range::hasSpread) ? ruler : ruler.onValues(values);
  }

  /** Whether the value has a place on the axis. */
  static boolean shows(Axis axis, double value) {
    if (!axis.categories().isEmpty()) {
      return value >= 0 && value <= axis.categories().size() - 1;
    }
    return Math.abs(value) <= MAGNITUDE_MAX && (axis.scale() == Scale.LINEAR || value >= 0);
  }

  /** A value beyond an end of the axis, such as infinity, lies on that end. */
  double place(double value) {
    return Math.clamp(places.applyAsDouble(value), 0, 1);
  }

  List<Tick> ticks() {
    return ticks;
  }

  List<Double> minorTicks() {
    return minorTicks;
  }

  /** The places where the axis is interrupted. */
  List<Double> gaps() {
    return gaps;
  }

  private static Ruler categories(List<String> names) {
    DoubleUnaryOperator places = index -> (index + 0.5) / names.size();
    List<Tick> ticks =
        IntStream.range(0, names.size())
            .mapToObj(each -> new Tick(places.applyAsDouble(each), names.get(each)))
            .toList();
    return new Ruler(places, ticks, List.of(), List.of());
  }

  private static Ruler linear(double[] values, boolean fromZero) {
    double least = values.length == 0 ? 0 : values[0];
    double greatest = values.length == 0 ? 0 : values[values.length - 1];
    if (fromZero || least < greatest / 4 || greatest - least <= Math.abs(greatest) * 1e-6) {
      least = Math.min(least, 0);
      greatest = Math.max(greatest, 0);
    }
    double low = least;
    double high = greatest - least < 1 / MAGNITUDE_MAX ? least + 1 : greatest;
    BigDecimal step = roundAbove((high - low) / STEPS_MAX);
    if (!fromZero && Arrays.stream(values).allMatch(each -> each == Math.rint(each))) {
      step = step.max(BigDecimal.ONE);
    }
    BigDecimal first = BigDecimal.valueOf(low).divide(step, 0, RoundingMode.FLOOR).multiply(step);
    List<BigDecimal> marks = new ArrayList<>(List.of(first));
    // The last step is left out if the values reach only a little way into it.
    while (marks.getLast().doubleValue() < high - step.doubleValue() * 0.4) {
      marks.add(marks.getLast().add(step));
    }
    double start = fromZero && low == 0 ? 0 : INSET;
    double end = Math.max(high, marks.getLast().doubleValue());
    DoubleUnaryOperator places = spread(first.doubleValue(), end, start);
    return new Ruler(places, labelled(marks, places), List.of(), List.of());
  }

  private static Ruler logarithmic(double[] values) {
    double[] positive = Arrays.stream(values).filter(each -> each > 0).toArray();
    double least = positive.length == 0 ? 1 : Math.max(positive[0], 1 / MAGNITUDE_MAX);
    double greatest = positive.length == 0 ? 10 : Math.max(positive[positive.length - 1], least);
    double widening = roundBelow(least).compareTo(roundAbove(greatest)) == 0 ? 1.5 : 1;
    BigDecimal low = roundBelow(least / widening);
    BigDecimal high = roundAbove(greatest * widening);
    boolean hasZero = positive.length < values.length;
    DoubleUnaryOperator exponents =
        spread(log(low.doubleValue()), log(high.doubleValue()), INSET + (hasZero ? ZERO_GAP : 0));
    DoubleUnaryOperator places =
        value -> value == 0 ? INSET : exponents.applyAsDouble(log(Math.max(value, 0)));
    int decades = exponent(high) - exponent(low);
    List<BigDecimal> marks = new ArrayList<>(multiples(low, high, 1, 2, 5));
    if (marks.size() > 8) {
      int stride = Math.ceilDiv(decades, 7);
      marks = new ArrayList<>(multiples(low, high, 1));
      marks.removeIf(each -> exponent(each) % stride != 0);
    }
    if (hasZero) {
      marks.addFirst(BigDecimal.ZERO);
    }
    List<Double> minor =
        (decades > 7 ? List.<BigDecimal>of() : multiples(low, high, 1, 2, 3, 4, 5, 6, 7, 8, 9))
            .stream().map(each -> places.applyAsDouble(each.doubleValue())).toList();
    List<Double> gaps = hasZero ? List.of(INSET + ZERO_GAP / 2) : List.of();
    return new Ruler(places, labelled(marks, places), minor, gaps);
  }

  /** Puts the ticks on the values if those are a few round settings, such as 3, 5 and 7 members. */
  private Ruler onValues(double[] values) {
    List<BigDecimal> marks = Arrays.stream(values).mapToObj(BigDecimal::valueOf).toList();
    if (marks.isEmpty() || marks.size() > 12 || !marks.stream().allMatch(Ruler::isRound)) {
      return this;
    }
    List<Tick> own = labelled(marks, places);
    for (int next = 1; next < own.size(); next++) {
      double room = (own.get(next).place() - own.get(next - 1).place()) * Panel.INNER_WIDTH;
      if (room < Font.LABEL.width(own.get(next - 1).label() + own.get(next).label()) / 2 + 12) {
        return this;
      }
    }
    if (own.size() == 1) {
      return new Ruler(_ -> 0.5, labelled(marks, _ -> 0.5), List.of(), List.of());
    }
    boolean areDecades =
        marks.stream().allMatch(each -> each.stripTrailingZeros().unscaledValue().bitLength() <= 1);
    return new Ruler(places, own, areDecades ? minorTicks : List.of(), gaps);
  }

  private static boolean isRound(BigDecimal value) {
    BigDecimal digits = value.stripTrailingZeros();
    return digits.precision() <= 2
        || (digits.scale() == 0 && digits.toBigInteger().bitCount() == 1);
  }

  private static DoubleUnaryOperator spread(double low, double high, double start) {
    return value -> start + (value - low) / (high - low) * (1 - INSET - start);
  }

  /** The least of 1, 2 and 5 times a power of ten that is at least the value. */
  private static BigDecimal roundAbove(double value) {
    BigDecimal exact = BigDecimal.valueOf(value);
    return multiples(exact, exact.movePointRight(1), 1, 2, 5).getFirst();
  }

  private static BigDecimal roundBelow(double value) {
    BigDecimal exact = BigDecimal.valueOf(value);
    return multiples(exact.movePointLeft(1), exact, 1, 2, 5).getLast();
  }

  /** These digits times the powers of ten, from low to high. */
  private static List<BigDecimal> multiples(BigDecimal low, BigDecimal high, int... digits) {
    return IntStream.rangeClosed(exponent(low), exponent(high))
        .boxed()
        .flatMap(power -> Arrays.stream(digits).mapToObj(each -> BigDecimal.valueOf(each, -power)))
        .filter(each -> each.compareTo(low) >= 0 && each.compareTo(high) <= 0)
        .toList();
  }

  private static int exponent(BigDecimal value) {
    return value.precision() - value.scale() - 1;
  }

  private static double log(double value) {
    return StrictMath.log10(value);
  }

  private static List<Tick> labelled(List<BigDecimal> marks, DoubleUnaryOperator places) {
    IntSummaryStatistics exponents =
        marks.stream()
            .filter(each -> each.signum() != 0)
            .mapToInt(Ruler::exponent)
            .summaryStatistics();
    return marks.stream()
        .map(each -> new Tick(places.applyAsDouble(each.doubleValue()), label(each, exponents)))
        .toList();
  }

  /** The exponents on the whole axis choose among 20,000 and 20k and 2e4. */
  private static String label(BigDecimal value, IntSummaryStatistics exponents) {
    if (value.signum() == 0) {
      return "0";
    } else if (exponents.getMax() > 8 || exponents.getMin() < -4) {
      return format("0.########E0", value).replace("E0", "").replace('E', 'e');
    } else if (exponents.getMax() >= 5 && exponent(value) >= 3) {
      boolean isMillions = exponent(value) >= 6;
      return format(PLAIN, value.movePointLeft(isMillions ? 6 : 3)) + (isMillions ? "M" : "k");
    }
    return format(PLAIN, value);
  }

  private static String format(String pattern, BigDecimal value) {
    return new DecimalFormat(pattern, DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value);
  }
}
