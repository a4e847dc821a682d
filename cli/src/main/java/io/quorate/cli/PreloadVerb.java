package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.process.ProcessLimits;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.process.StartOptions;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code quorate preload}: prints a server's environment. Java cannot replace itself by another
 * program, so the launcher keeps the command, reads these lines and starts it.
 */
@Command(
    name = "preload",
    description = {
      "For attach --own-servers. The server replaces this process, and"
          + " waits until its switch starts it. Run this command as root, on the service"
          + " host."
    },
    footer = {
      "  ./quorate preload --port 7000 --address 10.0.0.100 -- memcached -u nobody -U 7000 -p 0",
      "  ./quorate preload --port 53 --address 10.0.0.100 >/etc/default/under-quorate"
    })
final class PreloadVerb implements Callable<Integer> {

  private final Console console;

  @Mixin private final ServicePortOption port = new ServicePortOption();

  @Mixin private final ServerStartOptions start = new ServerStartOptions();

  @Option(
      names = "--address",
      paramLabel = "IPV4",
      required = true,
      description = "The service's address. The server accepts steps only from this address.")
  private String address = "";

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
    StartOptions options = start.read();
    if (options.revision() != null) {
      throw BadFile.whole(
          ServerStartOptions.REVISION, "is chosen by the switches", "give the option to attach");
    }
    String sender = addressVariable();
    if (!command.isEmpty()) {
      console.complain("preload: write -- before the server's command");
      return ExitCode.BAD_INPUT;
    }
    try {
      String others = System.getenv().getOrDefault("LD_PRELOAD", "");
      String libraries = PreloadedLibrary.installed() + (others.isBlank() ? "" : ":" + others);
      console.out().print("LD_PRELOAD=" + libraries + "\nSERVICE_PORT=" + number + "\n" + sender);
      console.out().print(ProcessLimits.VARIABLE + "=" + ProcessLimits.INHERITED + "\n");
      options.variables().forEach((name, value) -> console.out().print(name + "=" + value + "\n"));
      return ExitCode.FINE;
    } catch (ServerFailure e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
  }

  private String addressVariable() {
    try {
      return "SERVICE_ADDRESS=" + Ipv4Address.format(Ipv4Address.parse(address)) + "\n";
    } catch (IllegalArgumentException _) {
      throw BadFile.whole(
          "--address " + address, "is not an IPv4 address", "write one like 10.0.0.100");
    }
  }
}
