package io.quorate.ovs.port;

import java.util.List;

/** What the kernel's verifier says of a BPF program that it refuses. */
public final class VerifierLog {

  private static final String SAYS = "the kernel's verifier says: ";

  /** The refused instruction, and a reason of up to two lines. */
  private static final int LINES_QUOTED = 3;

  private VerifierLog() {}

  /** True if this message of a {@link PortException} is about a fault of Quorate's program. */
  public static boolean isQuotedIn(String message) {
    return message.contains(SAYS);
  }

  /** The last lines as one, without registers and statistics; empty if the log has nothing else. */
  static String quote(String log) {
    List<String> lines =
        log.lines()
            .map(line -> line.split(";", 2)[0].strip())
            .filter(line -> !line.isEmpty() && !line.startsWith("processed "))
            .toList();
    List<String> last = lines.subList(Math.max(0, lines.size() - LINES_QUOTED), lines.size());
    return last.isEmpty() ? "" : SAYS + '"' + String.join(" / ", last) + '"';
  }
}
