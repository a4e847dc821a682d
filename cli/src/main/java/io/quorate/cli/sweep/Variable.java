package io.quorate.cli.sweep;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Baseline;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that a sweep varies.
 *
 * @param values as the user wrote them, all different
 */
public record Variable(String name, List<String> values) {

  /** The variable that says who orders the requests. */
  public static final String BASELINE = "baseline";

  /** Takes its place in a sweep with {@link CurveOptions}; the values are their names. */
  public static final String CURVE = "curve";

  /** The curves of a sweep that names none. */
  public static final Variable USUAL_BASELINES =
      new Variable(
          BASELINE,
          Stream.of(Baseline.SWITCHES, Baseline.HOSTS, Baseline.UNREPLICATED)
              .map(Baseline::word)
              .toList());

  static final String IN_SWITCHES = " in switches";

  private static final String EXAMPLE = "write it like clients=1,4,16";

  public Variable {
    values = List.copyOf(values);
  }

  /**
   * Reads {@code NAME=VALUE,VALUE,…}. A comma within brackets, braces or double quotes belongs to
   * its value.
   *
   * @throws BadFile if the text has another form
   */
  public static Variable parse(String text) {
    String subject = "--vary " + Printable.quoted(text);
    String[] parts = text.split("=", 2);
    if (parts.length < 2 || parts[0].isBlank()) {
      throw BadFile.whole(subject, "is not of the form NAME=VALUE,VALUE", EXAMPLE);
    }
    List<String> values = split(parts[1]).stream().map(each -> bare(subject, each)).toList();
    if (values.contains("")) {
      throw BadFile.whole(subject, "has an empty value", EXAMPLE);
    }
    if (values.stream().anyMatch(each -> each.matches("0\\d\\d"))) {
      throw BadFile.whole(subject, "a comma separates two values", "write 10000 for 10,000");
    }
    if (values.stream().distinct().count() < values.size()) {
      throw BadFile.whole(subject, "has a value twice", "to repeat a point, use --seeds");
    }
    return new Variable(parts[0].strip(), values);
  }

  /** A value without its double quotes, if {@link #inYaml} can put them back. */
  private static String bare(String subject, String value) {
    return value.matches("\"[^\\[{'\\\\].*\"")
        ? YamlFile.parse(new TextFile(subject, value)).text("a value")
        : value;
  }

  /** A value as a fabric file has it. */
  static String inYaml(String value) {
    return value.matches("[\\[{'\"].*|[\\w/.][\\w ./$%+-]*(:[\\w./$-]+)*")
        ? value
        : Entry.yamlText(value);
  }

  private static List<String> split(String text) {
    List<String> values = new ArrayList<>();
    int depth = 0;
    int start = 0;
    boolean isQuoted = false;
    for (int at = 0; at < text.length(); at++) {
      char each = text.charAt(at);
      if (each == '"') {
        isQuoted = !isQuoted;
      } else if (isQuoted) {
        at += each == '\\' ? 1 : 0;
      } else if (each == '[' || each == '{') {
        depth++;
      } else if (each == ']' || each == '}') {
        depth--;
      } else if (each == ',' && depth == 0) {
        values.add(text.substring(start, at).strip());
        start = at + 1;
      }
    }
    values.add(text.substring(start).strip());
    return values;
  }

  /** A copy with further values. */
  public Variable plus(List<String> more) {
    return new Variable(name, Stream.concat(values.stream(), more.stream()).distinct().toList());
  }

  /** True for the variable whose values are the systems that are compared. */
  boolean isBaseline() {
    return name.equals(BASELINE) || name.equals(CURVE);
  }

  /** True if its values change the load, so that latency can be drawn against throughput. */
  boolean isLoad() {
    return List.of("clients", "rate", "think", "askers").contains(name);
  }

  /** A value, as a legend has it. */
  String label(String value) {
    if (!isBaseline()) {
      return name + " " + value;
    }
    if (name.equals(CURVE)) {
      return value;
    }
    if (value.contains(":")) {
      return value.substring(value.lastIndexOf(':') + 1) + IN_SWITCHES;
    }
    return switch (Baseline.named(value)) {
      case SWITCHES -> "Paxos" + IN_SWITCHES;
      case HOSTS -> "Paxos on hosts";
      case UNREPLICATED -> "unreplicated";
      case UNREPLICATED_SWITCH -> "unreplicated in a switch";
    };
  }

  /** What an axis calls it, without a unit. */
  String title() {
    return switch (name) {
      case "clients" -> "clients on each client host";
      case "rate" -> "offered rate (requests/s)";
      case "reads" -> "share of reads";
      default ->
          name.replaceFirst("^paxos\\.", "").replaceFirst("^links\\.(\\w+)$", "$1 of each link");
    };
  }
}
