package io.quorate.hosts.qualify;

import io.quorate.hosts.process.LibraryLines;
import io.quorate.hosts.qualify.Feeds.Pace;
import io.quorate.hosts.qualify.Verdict.Cause;
import io.quorate.hosts.step.StepReport;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a server's replies depend on. Each experiment repeats a run under the library with one
 * thing changed.
 */
final class Experiments {

  /** A server that picks one of two answers gives the same with every other seed. */
  private static final int SEEDS = 6;

  private final Conditions base;
  private final Transcript first;
  private final Comparison comparison;
  private final Feeds feeds;
  private final Findings findings;

  /** A difference after this request explains nothing about the one that was seen. */
  private int limit = Integer.MAX_VALUE;

  Experiments(Transcript first, Feeds feeds, @Nullable Pattern mayDiffer, Findings findings) {
    this.base = first.conditions;
    this.first = first;
    this.comparison = new Comparison(first, mayDiffer);
    this.feeds = feeds;
    this.findings = findings;
  }

  /** From now on, only differences up to this one count. */
  void explain(Mismatch seen) {
    limit = seen.at();
  }

  private boolean counts(@Nullable Mismatch mismatch) {
    return mismatch != null && mismatch.at() <= limit;
  }

  /** Shows a difference unless one has been shown; returns true if it counts. */
  private boolean shows(@Nullable Mismatch mismatch, String when) {
    if (mismatch == null || !counts(mismatch)) {
      return false;
    }
    if (!findings.hasFault()) {
      findings.differs(mismatch, when);
    }
    explain(mismatch);
    return true;
  }

  /** Returns true if another host differs although its time and seed are the same, and says why. */
  boolean differsOn(int host) {
    Transcript other = feeds.sameSteps(base.on(host));
    first.showed(other.signs());
    if (!shows(comparison.byStep(other), "on another host with the same time and seed")) {
      return false;
    }
    if (changes(base)) {
      findBySigns();
    } else {
      findPartOf(host);
    }
    return true;
  }

  private void findPartOf(int host) {
    if (changes(base.on(1, host, 1))) {
      findings.cause(Cause.HOST_ADDRESS, "another $HOST_ADDRESS alone changes that reply");
    } else if (changes(base.on(host, 1, 1))) {
      findings.cause(
          Cause.HOST_NAME, "another $HOST_NAME and path of $SERVER_DIR alone change that reply");
    } else if (changes(base.on(1, 1, host))) {
      findings.cause(
          Cause.HOST_COUNTERS,
          "other packet counters, process ids and hardware addresses alone change that reply");
    } else {
      findBySigns();
    }
  }

  private boolean changes(Conditions conditions) {
    return counts(comparison.byStep(feeds.sameSteps(conditions)));
  }

  private void findBySigns() {
    String doubt =
        first.notes().stream()
            .filter(each -> each.startsWith(LibraryLines.RANDOM_ADDRESSES))
            .findFirst()
            .orElseGet(this::doubt);
    if (doubt.isEmpty() && first.hasShown(StepReport.HOST_COUNTERS)) {
      findings.suspect(
          Cause.HOST_COUNTERS, "the server reads them, as many servers do without harm");
    } else {
      findings.suspect(
          Cause.UNCOVERED, doubt.isEmpty() ? "copies differ with all else the same" : doubt);
    }
  }

  /** What the library has seen that may make copies differ; empty for nothing. */
  String doubt() {
    String said = first.warning().isEmpty() ? "" : " (" + first.warning() + ")";
    if (first.hasShown(StepReport.UNCOVERED_CALL)) {
      return "the server has made a call that deterministic mode does not cover" + said;
    } else if (first.hasShown(StepReport.DROPPED_DATAGRAM)) {
      return "the server has sent a datagram that belongs to no step, and is dropped" + said;
    } else if (first.hasShown(StepReport.OUTSIDE_INPUT)) {
      return "a connection, a signal or a change of its host has woken the server between requests"
          + said;
    }
    return first.warning();
  }

  /** Varies what the library would fix: the seed, and the time in three ways. */
  void varySeedAndTime() {
    trySeed(base.seed() + 1);
    if (shows(
        comparison.bySocket(feeds.sameSteps(base.later(Feeds.DAY_NS))), "when fed a day later")) {
      findings.cause(Cause.CLOCK, "a start one day later alone changes that reply");
    }
    // Other times mean other ticks, which may draw other random numbers.
    if (findings.causes().isEmpty()
        && shows(
            comparison.bySocket(feeds.paced(base, Pace.BACK_TO_BACK)), "when fed back to back")) {
      findings.cause(Cause.CLOCK, "less time between the requests alone changes that reply");
    }
    if (!findings.hasFault()) {
      tryPauses();
    }
    for (int seed = 2;
        seed <= SEEDS && findings.hasFault() && findings.causes().isEmpty();
        seed++) {
      trySeed(base.seed() + seed);
    }
  }

  private void trySeed(int seed) {
    if (shows(
        comparison.bySocket(feeds.sameSteps(base.withSeed(seed))), "with other random numbers")) {
      findings.cause(Cause.RANDOMNESS, "another seed alone changes that reply");
    }
  }

  /** A key that expires in a minute shows only to a client that waits so long. */
  private void tryPauses() {
    Transcript paused = feeds.paced(base, Pace.PAUSED);
    String all = Findings.span(paused.nowNs() - paused.startNs);
    if (shows(comparison.bySocket(paused), "when the client pauses (" + all + " in all)")) {
      findings.cause(
          Cause.CLOCK,
          "more time between the requests alone changes that reply, and a restarted host gets them"
              + " without their pauses");
    } else {
      findings.say(
          "equal", "with another seed, a day later, and with pauses of " + all + " in all");
    }
  }
}
