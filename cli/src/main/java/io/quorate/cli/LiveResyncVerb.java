package io.quorate.cli;

import io.quorate.operations.service.LiveFabrics;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "resync",
    header = "Brings a service host back in step.",
    description = {
      "The host's switch restarts the server and replays the packet log, from a saved"
          + " state if one exists. Use this command after a fault that the switch cannot see,"
          + " such as a change by hand. With `attach --own-servers`, restart your server"
          + " empty first (docs/run/services.md)."
    },
    footer = {
      "  sudo ./quorate live resync h2",
      "  sudo ./quorate live resync h2 --fabric mininet"
    })
final class LiveResyncVerb implements Callable<Integer> {

  private final Console console;

  @Mixin private NamedHost host = new NamedHost();

  LiveResyncVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    return host.tell(console, LiveFabrics::resync, "replaying the log");
  }
}
