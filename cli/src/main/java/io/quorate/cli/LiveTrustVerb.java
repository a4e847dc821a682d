package io.quorate.cli;

import io.quorate.operations.service.LiveFabrics;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
    name = "trust",
    header = "Lets a service host vote again, although its replies have differed.",
    description = {
      "A host that is kept out continues with its current state. A host that is"
          + " replaying the log is not checked against the replies that clients got. The data of an"
          + " unchecked host may be copied to other hosts. Clients"
          + " may then see different data than before (docs/run/services.md)."
    },
    footer = {"  sudo ./quorate live trust h2"})
final class LiveTrustVerb implements Callable<Integer> {

  private final Console console;

  @Mixin private NamedHost host = new NamedHost();

  LiveTrustVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    return host.tell(
        console,
        (name, fabric) -> {
          LiveFabrics.describeTrust(name, fabric).forEach(console::complain);
          return LiveFabrics.trust(name, fabric);
        },
        "trusted");
  }
}
