package io.quorate.testkit;

import io.quorate.testkit.origin.TestCall;
import io.quorate.testkit.origin.TestMethod;
import java.util.HashMap;
import java.util.Map;

/** The default names of one trial, in each test that checks it. */
final class TrialNames {

  /** The method that built the trial; runs without a {@code trial.json} are named after it. */
  final String builder = TestMethod.caller();

  private final Map<TestMethod, String> names = new HashMap<>();

  /**
   * The name of the test, such as {@code TicketsTest.ticketsAreLinearizable}. Further trials of the
   * test, and those of its further invocations, get {@code .2}, {@code .3} and so on.
   */
  String in(TestMethod test) {
    return names.computeIfAbsent(
        test,
        _ -> {
          int number = TestCall.nextTrialOf(test);
          return test.shortName() + (number == 1 ? "" : "." + number);
        });
  }
}
