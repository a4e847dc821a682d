package io.quorate.cli.sweep;

import io.quorate.base.unit.BadQuantity;
import io.quorate.base.unit.RateUnits;
import io.quorate.base.unit.SizeUnits;
import io.quorate.base.unit.TimeUnits;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The values of a variable as numbers of one unit.
 *
 * @param unit empty for plain numbers
 */
record Quantities(String unit, List<Double> numbers) {

  private static final String NUMBER = "\\d{1,18}(\\.\\d{1,18})?";

  /** Empty if the values are names, spans or of several kinds. */
  static Optional<Quantities> of(Variable variable) {
    List<String> values = variable.values();
    if (variable.name().endsWith(".loss")) {
      return in("%", values, Quantities::percent);
    }
    if (variable.name().equals("reads")) {
      return in("%", values, each -> plain(each.replace("%", "")));
    }
    if (variable.name().endsWith(".bandwidth")) {
      return in("Mbit/s", values, each -> RateUnits.exactBitsPerSecond(each).movePointLeft(6));
    }
    if (variable.name().equals("bytes") || variable.name().equals("mtu")) {
      return in(
          "bytes", values, each -> each.matches(NUMBER) ? plain(each) : SizeUnits.exactBytes(each));
    }
    return Stream.of(
            in("", values, Quantities::plain),
            in("ticks", values, each -> plain(each.replaceFirst("ticks?$", ""))),
            times(values))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Optional<Quantities> times(List<String> values) {
    Optional<Quantities> ms = in("ms", values, each -> TimeUnits.exactNs(each).movePointLeft(6));
    return ms.isPresent() && ms.get().numbers.stream().allMatch(each -> each < 1)
        ? in("µs", values, each -> TimeUnits.exactNs(each).movePointLeft(3))
        : ms;
  }

  private static Optional<Quantities> in(
      String unit, List<String> values, Function<String, BigDecimal> reader) {
    try {
      return Optional.of(
          new Quantities(unit, values.stream().map(reader).map(BigDecimal::doubleValue).toList()));
    } catch (BadQuantity | NumberFormatException otherKind) {
      return Optional.empty();
    }
  }

  private static BigDecimal percent(String text) {
    return text.endsWith("%") ? plain(text.replace("%", "")) : plain(text).movePointRight(2);
  }

  private static BigDecimal plain(String text) {
    if (!text.strip().matches(NUMBER)) {
      throw new NumberFormatException(text);
    }
    return new BigDecimal(text.strip());
  }

  /**
   * True if the positive numbers are so far apart that a linear axis would crowd the small ones.
   */
  boolean spanMagnitudes() {
    List<Double> positive = numbers.stream().filter(each -> each > 0).sorted().toList();
    int span = positive.size() < numbers.size() ? 10 : 100;
    return numbers.size() > 2
        && positive.size() > 1
        && positive.getLast() >= span * positive.getFirst();
  }

  /** The end of a CSV column's name. */
  String suffix() {
    return switch (unit) {
      case "", "bytes" -> "";
      case "%" -> "-percent";
      case "µs" -> "-us";
      case "Mbit/s" -> "-mbit-per-second";
      default -> "-" + unit;
    };
  }
}
