package io.quorate.sim.shrink;

import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Violation;
import io.quorate.fabric.run.RunResult;
import java.util.List;
import java.util.Optional;

/**
 * The property that a run broke: an invariant, or linearizability.
 *
 * @param invariant its name, as in {@link Violation#invariant()}
 * @param place where an exception was thrown; empty if none was
 */
public record Failure(String invariant, String place) {

  private static final Failure HISTORY = new Failure("not linearizable", "");

  private static final List<String> THROWING =
      List.of(Invariant.NOTHING_THROWN.name(), Invariant.SERVICE_ANSWERS.name());

  /** The first failure of a run; empty if it passed or its verdict is unknown. */
  public static Optional<Failure> of(RunResult result) {
    if (!result.violations().isEmpty()) {
      return Optional.of(of(result.violations().getFirst()));
    }
    return result.verdict() instanceof Verdict.Invalid ? Optional.of(HISTORY) : Optional.empty();
  }

  /** Exceptions from different places are different failures. */
  private static Failure of(Violation violation) {
    int callers = violation.what().lastIndexOf(Breach.CALLERS);
    String what = callers < 0 ? violation.what() : violation.what().substring(0, callers);
    int place = what.lastIndexOf(Breach.THROWN_AT);
    boolean thrown = THROWING.contains(violation.invariant()) && place >= 0;
    return new Failure(
        violation.invariant(), thrown ? what.substring(place + Breach.THROWN_AT.length()) : "");
  }

  /** True if the run broke this property, possibly among others. */
  public boolean isIn(RunResult result) {
    return equals(HISTORY)
        ? result.verdict() instanceof Verdict.Invalid
        : result.violations().stream().anyMatch(each -> of(each).equals(this));
  }

  @Override
  public String toString() {
    return place.isEmpty() ? invariant : invariant + " (" + place + ")";
  }
}
