package io.quorate.ovs.run;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads counts of dropped frames from the kernel's and its tools' texts. Other text is skipped. */
final class KernelCounters {

  private static final String NUMBER = "(\\d{1,18})\\b";

  /** The fourth column of the second half is that of frames that were not sent. */
  private static final Pattern DEVICE =
      Pattern.compile("(?m)^ *([^ :\\n]+):(?: *\\d++){11} +" + NUMBER);

  private static final Pattern SOCKET =
      Pattern.compile("(?m)^p_raw[^:\\n]*:(\\S+)[^(]*\\([^)]*,d" + NUMBER);

  /** A root's count includes those of its children. */
  private static final Pattern QDISC =
      Pattern.compile("(?m)^qdisc \\S+ \\S+ dev (\\S+) root.*\\n[^(\\n]*\\(dropped " + NUMBER);

  private KernelCounters() {}

  /** From {@code /proc/net/dev}, by interface. */
  static Map<String, Long> unsent(String text) {
    return byName(DEVICE, text);
  }

  /** From {@code ss -0 -a -m}: what raw sockets had no room for, by interface. */
  static Map<String, Long> unread(String text) {
    return byName(SOCKET, text);
  }

  /** From {@code tc -s qdisc show}, by interface. */
  static Map<String, Long> shaped(String text) {
    return byName(QDISC, text);
  }

  private static Map<String, Long> byName(Pattern pattern, String text) {
    Map<String, Long> counts = new TreeMap<>();
    for (Matcher found = pattern.matcher(text); found.find(); ) {
      counts.merge(found.group(1), Long.parseLong(found.group(2)), Long::sum);
    }
    return counts;
  }

  /**
   * A column of UDP from {@code /proc/net/snmp}, such as {@code RcvbufErrors}; 0 if it is absent.
   */
  static long udp(String text, String column) {
    List<List<String>> rows =
        text.lines()
            .filter(line -> line.startsWith("Udp: "))
            .map(line -> List.of(line.split(" ", -1)))
            .toList();
    int index = rows.size() == 2 ? rows.getFirst().indexOf(column) : -1;
    boolean isThere =
        index >= 0
            && index < rows.getLast().size()
            && rows.getLast().get(index).matches("\\d{1,18}");
    return isThere ? Long.parseLong(rows.getLast().get(index)) : 0;
  }
}
