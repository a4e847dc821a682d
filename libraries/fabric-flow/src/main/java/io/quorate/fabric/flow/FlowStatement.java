package io.quorate.fabric.flow;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A line of a fabric file that puts a flow, a group or a meter on switches: {@code add-flow
 * S1/S2/S3 dl_type=ACCEPT,actions=run_code:2}. A leading {@code ovs-ofctl} with its options, and
 * quotes around the rest, are accepted; so is a bare flow, for which the caller knows the switch.
 *
 * @param kind what is added
 * @param switches names of the switches, in the order written; empty if none are named
 * @param text the flow, group or meter, for {@link FlowSyntax}
 */
public record FlowStatement(Kind kind, List<String> switches, String text) {
  private static final Pattern VERB =
      Pattern.compile(
          "^(?:sudo\\s+)?(?:ovs-ofctl\\s+)?(?:(?:-O\\s*\\S+|--[a-z]\\S*)\\s+)*+"
              + "([a-z]+-[a-z]+)\\s+(\\S+)\\s+(.*)$",
          Pattern.CASE_INSENSITIVE);

  /** What a statement adds. */
  public enum Kind {
    FLOW,
    GROUP,
    METER
  }

  public FlowStatement {
    switches = List.copyOf(switches);
  }

  /**
   * Reads a statement.
   *
   * @throws FlowSyntaxException if it adds something else
   */
  public static FlowStatement read(String line) {
    String text = line.strip();
    Matcher parts = VERB.matcher(text);
    if (!parts.matches() || parts.group(1).contains("=")) {
      return new FlowStatement(bare(text), List.of(), text);
    }
    Kind kind =
        switch (parts.group(1).toLowerCase(Locale.ROOT)) {
          case "add-flow" -> Kind.FLOW;
          case "add-group" -> Kind.GROUP;
          case "add-meter" -> Kind.METER;
          default ->
              throw new FlowSyntaxException(
                  "'"
                      + parts.group(1)
                      + "' is not supported here; write add-flow, add-group or add-meter");
        };
    List<String> switches = List.of(parts.group(2).split("/", -1));
    if (switches.contains("") || parts.group(2).contains("=")) {
      throw new FlowSyntaxException(
          "'" + parts.group(2) + "' is not a list of switches; write add-flow S1/S2 FLOW");
    }
    return new FlowStatement(kind, switches, unquote(parts.group(3).strip()));
  }

  private static Kind bare(String text) {
    if (text.startsWith("meter=")) {
      return Kind.METER;
    }
    return text.startsWith("group_id=") ? Kind.GROUP : Kind.FLOW;
  }

  private static String unquote(String text) {
    boolean quoted =
        text.length() >= 2
            && ((text.startsWith("'") && text.endsWith("'"))
                || (text.startsWith("\"") && text.endsWith("\"")));
    return quoted ? text.substring(1, text.length() - 1) : text;
  }
}
