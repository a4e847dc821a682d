package io.quorate.hosts.qualify;

import io.quorate.hosts.qualify.Verdict.Answer;
import io.quorate.hosts.qualify.Verdict.Cause;
import java.util.ArrayList;
import java.util.List;

/** Collects the lines and causes of a {@link Verdict}. */
final class Findings {

  private static final int LABEL_COLUMNS = 10;

  private final List<String> lines = new ArrayList<>();
  private final List<Cause> causes = new ArrayList<>();
  private boolean hasFault;

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }

  /** Rounded down to its largest unit. */
  static String span(long ns) {
    long seconds = ns / (1_000 * Feeds.MS);
    if (seconds < 120) {
      return count(seconds, "second");
    }
    return seconds < 7_200 ? count(seconds / 60, "minute") : count(seconds / 3_600, "hour");
  }

  static Verdict badInput(String line) {
    return new Verdict(Answer.BAD_INPUT, List.of(), List.of(line));
  }

  void say(String label, String text) {
    lines.add(label + " ".repeat(LABEL_COLUMNS - label.length()) + text);
  }

  /** Adds the lines of another verdict, but for its last. */
  void quote(Verdict other) {
    List<String> all = other.lines();
    all.subList(0, Math.max(1, all.size() - 1)).forEach(each -> say("", each));
  }

  void differs(Mismatch mismatch, String when) {
    fault("differs", mismatch.subject() + ", " + when);
    mismatch.shown().forEach(each -> say("", each));
  }

  /** Something that a fabric cannot replicate. */
  void fault(String label, String text) {
    hasFault = true;
    say(label, text);
  }

  boolean hasFault() {
    return hasFault;
  }

  /** Reports a reason why the server cannot be replicated, which an experiment has confirmed. */
  void cause(Cause cause, String evidence) {
    add("cause", cause, evidence);
  }

  /** Reports a possible reason why the server cannot be replicated, which is unconfirmed. */
  void suspect(Cause cause, String evidence) {
    say("cause", "not found");
    add("perhaps", cause, evidence);
  }

  private void add(String label, Cause cause, String evidence) {
    hasFault = true;
    causes.add(cause);
    say(label, cause.words + ": " + evidence);
  }

  List<Cause> causes() {
    return List.copyOf(causes);
  }

  void advise() {
    causes.stream().filter(each -> !each.advice.isEmpty()).forEach(each -> say("try", each.advice));
  }

  Verdict end(Answer answer, String text) {
    say("verdict", text);
    return new Verdict(answer, causes(), List.copyOf(lines));
  }
}
