package io.quorate.check.command;

import io.quorate.base.text.ShellWord;
import io.quorate.check.Assumption;
import io.quorate.check.history.Edn;
import java.util.ArrayList;
import java.util.List;

/** Suggests the options with which an invalid history would be valid. */
final class OptionHint {
  private static final int SHOWN_CHARS_MAX = 200;

  private OptionHint() {}

  /** Suggests the initial values with which a history of transactions would be valid. */
  static String ofTransactions(Object initial) {
    String text = Edn.print(initial);
    boolean isLong = text.length() > SHOWN_CHARS_MAX;
    String what = isLong ? text.substring(0, SHOWN_CHARS_MAX) + " ..." : text;
    return String.format(
        "it would be valid if the keys began with %s: pass --initial%s",
        what, isLong ? " with a map from keys to values" : " " + ShellWord.of(text));
  }

  /** For an initial value with which the check has no verdict. */
  static String ofUndecided(Object initial) {
    String text = Edn.print(initial);
    return String.format(
        "it may have begun with %s, and that check has no verdict: pass --initial %s or --initial"
            + " nil",
        text, ShellWord.of(text));
  }

  static String of(Assumption assumption) {
    List<String> options = new ArrayList<>();
    List<String> meanings = new ArrayList<>();
    if (assumption.initial() != null) {
      String initial = Edn.print(assumption.initial());
      options.add("--initial " + ShellWord.of(initial));
      meanings.add("it began with " + initial);
    }
    if (assumption.ignoresNilReads()) {
      options.add("--reading knossos");
      meanings.add("reads of nil are ignored");
    }
    return String.format(
        "it is linearizable if %s: pass %s",
        String.join(" and ", meanings), String.join(" ", options));
  }
}
