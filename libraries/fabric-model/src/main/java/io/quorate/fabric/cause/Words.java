package io.quorate.fabric.cause;

import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes times, lists and the names of nodes and requests as the run's page does. */
final class Words {
  private static final int QUOTED_CHARS_MAX = 60;

  /** A value in quotes, which stays as it is, or nodes by their numbers. */
  private static final Pattern VALUE_OR_NODES =
      Pattern.compile(
          "(?<![\\w'])'([^']*+)'(?: \\([0-9a-f]+:(\\d+)\\))?"
              + "|\\b(?:nodes?|(acceptors|learners|only from|votes of)) "
              + "(\\[\\d{1,9}(?:, \\d{1,9}){0,99}]|\\d{1,9}(?: and \\d{1,9})?)(?![\\w.])");

  private static final Pattern NODE_IN_STEP =
      Pattern.compile("\\b(trusts|hands over to) node (\\d{1,9})\\b");

  private Words() {}

  static String seconds(long timeNs) {
    return String.format(Locale.ROOT, "%.6f s", timeNs / 1e9);
  }

  static String millis(double durationNs) {
    return String.format(Locale.ROOT, durationNs < 1e7 ? "%.1f ms" : "%.0f ms", durationNs / 1e6);
  }

  static String list(List<String> items) {
    int last = items.size() - 1;
    return last < 1
        ? String.join("", items)
        : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }

  /** The text of a violation with members' names for their numbers, and long values cut short. */
  static String ofViolation(String text, List<String> members) {
    String plain =
        text.replaceAll("(\\.\\d+ \\d+) 0x\\p{XDigit}++", "$1")
            .replace("only from []", "from nobody");
    return VALUE_OR_NODES
        .matcher(plain)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null ? nodes(found, members) : value(found, plain)));
  }

  /** The packet's number is kept only where it tells two equal values apart. */
  private static String value(MatchResult found, String text) {
    String value = found.group(1);
    String quoted = "'" + value + "'";
    boolean isRepeated = text.indexOf(quoted) != text.lastIndexOf(quoted);
    return (value.length() > QUOTED_CHARS_MAX
            ? "'" + value.substring(0, QUOTED_CHARS_MAX / 2) + "...'"
            : quoted)
        + (isRepeated && found.group(2) != null ? " (packet " + found.group(2) + ")" : "");
  }

  private static String nodes(MatchResult found, List<String> members) {
    List<Integer> numbers =
        Pattern.compile("\\d+")
            .matcher(found.group(4))
            .results()
            .map(each -> Integer.parseInt(each.group()))
            .toList();
    if (numbers.stream().anyMatch(each -> each < 1 || each > members.size())) {
      return found.group();
    }
    return (found.group(3) == null ? "" : found.group(3) + " ")
        + list(numbers.stream().map(each -> members.get(each - 1)).toList());
  }

  /** The text of a step with members' names for their numbers. */
  static String ofStep(String text, List<String> members) {
    return NODE_IN_STEP
        .matcher(text)
        .replaceAll(found -> {
          int node = Integer.parseInt(found.group(2));
          boolean isKnown = node >= 1 && node <= members.size();
          return Matcher.quoteReplacement(
              isKnown ? found.group(1) + " " + members.get(node - 1) : found.group());
        });
  }
}
