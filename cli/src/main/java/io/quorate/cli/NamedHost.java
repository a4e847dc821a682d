package io.quorate.cli;

import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of a verb that gives an order to one service host of a running fabric. */
final class NamedHost {

  @Parameters(index = "0", paramLabel = "HOST", description = "Name of a service host.")
  private String host = "";

  @Option(
      names = "--fabric",
      paramLabel = "NAME",
      description = "Name of a running or attached fabric. Default: the only one with that host.")
  private @Nullable String fabric;

  /**
   * Gives the order, and says what the host is now.
   *
   * @param order takes the host and the fabric, and returns the fabric's name
   */
  int tell(Console console, BiFunction<String, @Nullable String, String> order, String state) {
    String name = LiveVerb.told(console, () -> order.apply(host, fabric));
    String advice = ShellText.asCalled(console, "quorate live status shows when it is in step");
    console.out().print("live: %s of %s is %s; %s%n".formatted(host, name, state, advice));
    return ExitCode.FINE;
  }
}
