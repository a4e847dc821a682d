package io.quorate.cli;

import io.quorate.ovs.server.ClockLibrary;
import io.quorate.ovs.topology.TopologyException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * {@code quorate preload}: prints a server's environment. Java cannot replace itself by another
 * program, so the launcher keeps the command, reads these lines and starts it.
 */
@Command(
    name = "preload",
    description = {
      "For attach --own-servers --deterministic. The server replaces this process, and waits until"
          + " its switch starts it. Run it as root, on the service host."
    },
    footer = {
      "  ./quorate preload --port 7000 -- memcached -u nobody -U 7000 -p 0",
      "  ./quorate preload --port 53 >/etc/default/under-quorate"
    })
final class PreloadVerb implements Callable<Integer> {

  private final Console console;

  @Mixin private final ServicePortOption port = new ServicePortOption();

  @Parameters(
      paramLabel = "-- COMMAND",
      description =
          "The server and its arguments. Default: none; print the variables that a server needs,"
              + " as for systemd's EnvironmentFile.")
  private List<String> command = List.of();

  PreloadVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    int number = port.read();
    if (!command.isEmpty()) {
      console.complain("preload: write -- before the server's command");
      return ExitCode.BAD_INPUT;
    }
    try {
      String others = System.getenv().getOrDefault("LD_PRELOAD", "");
      String libraries = ClockLibrary.find() + (others.isBlank() ? "" : ":" + others);
      console.out().print("LD_PRELOAD=" + libraries + "\nSERVICE_PORT=" + number + "\n");
      return ExitCode.FINE;
    } catch (TopologyException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
  }
}
