package io.quorate.fabric.switchprogram;

import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.breach.ServiceFailure;
import java.util.List;
import java.util.stream.Stream;

/** Ends a step in which an invariant does not hold. */
public final class BrokenRule extends RuntimeException {
  private static final String DRIVER = "io\\.quorate\\.sim\\.((explore|nodes)\\.)?[A-Z].*";
  private static final int CALLERS_MAX = 8;

  private final transient Breach breach;

  public BrokenRule(Breach breach) {
    super(breach.what(), null, false, false);
    this.breach = breach;
  }

  /** What the code under test has thrown, where, and on whose behalf. */
  public static BrokenRule of(Throwable thrown) {
    if (thrown instanceof ServiceFailure failure) {
      return new BrokenRule(failure.breach());
    }
    StackTraceElement[] trace = thrown.getStackTrace();
    return thrown instanceof BrokenRule rule
        ? rule
        : new BrokenRule(
            Invariant.NOTHING_THROWN.broken(
                thrown + (trace.length == 0 ? "" : Breach.THROWN_AT + trace[0] + callers(trace))));
  }

  /** The nearest callers, up to the simulator that drives the code. */
  private static String callers(StackTraceElement[] trace) {
    List<String> names =
        Stream.of(trace)
            .skip(1)
            .filter(each -> !each.getClassName().startsWith("java."))
            .takeWhile(each -> !each.getClassName().matches(DRIVER))
            .map(each -> each.getClassName().replaceFirst(".*\\.", "") + "." + each.getMethodName())
            .distinct()
            .limit(CALLERS_MAX)
            .toList();
    return names.isEmpty() ? "" : Breach.CALLERS + String.join(" < ", names);
  }

  public Breach breach() {
    return breach;
  }
}
