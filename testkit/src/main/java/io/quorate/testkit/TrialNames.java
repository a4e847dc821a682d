package io.quorate.testkit;

/** The default names of trials. */
final class TrialNames {

  private TrialNames() {}

  /** Names the test that called this class, such as {@code TicketsTest.ticketsAreLinearizable}. */
  static String ofCaller(Class<?> trial) {
    return StackWalker.getInstance()
        .walk(
            frames ->
                frames
                    .dropWhile(frame -> !frame.getClassName().equals(trial.getName()))
                    .dropWhile(frame -> frame.getClassName().equals(trial.getName()))
                    .findFirst()
                    .map(TrialNames::name)
                    .orElse("trial"));
  }

  private static String name(StackWalker.StackFrame caller) {
    String type = caller.getClassName().replaceFirst(".*[.$]", "");
    return type + "." + caller.getMethodName().replaceAll("lambda\\$|\\$\\d+|[<>]", "");
  }
}
