package io.quorate.cli;

import io.quorate.ovs.run.LiveFabrics;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "trust",
    header = "Lets a service host count although its replies have differed.",
    description = {
      "A host that is kept out goes on with the state that it has. One that is being fed again is not"
          + " checked against the replies that clients got. Clients may then see other data than"
          + " before (docs/run/services.md)."
    },
    footer = {"  sudo ./quorate live trust h2"})
final class LiveTrustVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(index = "0", paramLabel = "HOST", description = "Name of a service host.")
  private String host = "";

  @Option(
      names = "--fabric",
      paramLabel = "NAME",
      description = "Name of a running or attached fabric. Default: the only one with that host.")
  private @Nullable String fabric;

  LiveTrustVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    String name = LiveVerb.told(console, () -> LiveFabrics.trust(host, fabric));
    console
        .out()
        .print(
            "live: %s of %s is trusted; %s%n"
                .formatted(
                    host,
                    name,
                    ShellText.asCalled(console, "quorate live status shows when it is in step")));
    return ExitCode.FINE;
  }
}
