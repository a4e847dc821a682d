package io.quorate.cli;

import io.quorate.operations.service.RequestSkip;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "skip",
    header =
        "Skips a request that makes the servers crash or hang, so that the service" + " continues.",
    description = {
      "`live status` names the request. The request's client gets a reset or no answer."
          + " A request that a server is known to have finished is never skipped. Needs"
          + " deterministic mode (docs/run/live.md)."
    },
    footer = {"  sudo ./quorate live skip"})
final class LiveSkipVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of a fabric. Default: the only one that is halted.")
  private @Nullable String name;

  LiveSkipVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console
        .out()
        .print(
            "live: %s%n"
                .formatted(
                    LiveVerb.told(console, () -> RequestSkip.order(name, console::complain))));
    return ExitCode.FINE;
  }
}
