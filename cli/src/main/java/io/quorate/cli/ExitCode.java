package io.quorate.cli;

import io.quorate.fabric.report.RunOutcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The exit codes. */
final class ExitCode {

  static final int FINE = 0;

  /** An invariant did not hold, a history is not linearizable, or a replay differs. */
  static final int VIOLATION = 1;

  /** The command line, or something that it names, cannot be used. */
  static final int BAD_INPUT = 2;

  /** Nothing is known to be wrong, but the command has done or checked less than it was asked. */
  static final int UNKNOWN = 3;

  /** The command itself is broken. */
  static final int BROKEN = 4;

  private ExitCode() {}

  static int of(RunOutcome outcome) {
    return switch (outcome) {
      case FINE -> FINE;
      case VIOLATION -> VIOLATION;
      case UNKNOWN -> UNKNOWN;
      case BUG -> BROKEN;
    };
  }

  /** The more severe code: bad input, then violation, then unknown. */
  static int worse(int a, int b) {
    List<Integer> ranks = List.of(FINE, UNKNOWN, VIOLATION, BAD_INPUT, BROKEN);
    return ranks.indexOf(a) >= ranks.indexOf(b) ? a : b;
  }

  /** The table for help texts. */
  static Map<String, String> meanings() {
    Map<String, String> meanings = new LinkedHashMap<>();
    meanings.put(" " + FINE, "fine");
    meanings.put(" " + VIOLATION, "a violation was found, or a replay differs");
    meanings.put(
        " " + BAD_INPUT, "usage error or bad input, described in one line on standard error");
    meanings.put(" " + UNKNOWN, "unknown: something was left out or could not be checked");
    meanings.put(" " + BROKEN, "internal error in quorate; please report it");
    return meanings;
  }
}
