package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.control.ovs.DriverConfig;
import io.quorate.control.server.ControlConfig;
import io.quorate.control.server.ControlServer;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate control}: runs one network controller. */
@Command(
    name = "control",
    description = {
      "Serves a subset of OpenStack Neutron's API and a web page, and maintains the"
          + " flows of the switches that have joined. Without FILE, the controller runs its"
          + " own store. Logs to standard error, and exits with 1 if the controller fails"
          + " permanently (docs/built-on/controller.md)."
    },
    footer = {
      "  ./quorate control",
      "  ./quorate control --data /srv/control --listen 127.0.0.1:19696",
      "  ./quorate control c1.yaml",
      "  sudo ./quorate control join",
      "  sudo ./quorate control demo"
    })
final class ControlVerb implements Callable<Integer> {

  private static final Path USUAL_DATA = Path.of("control");

  private final Console console;

  @Parameters(paramLabel = "FILE", arity = "0..1", description = "The controller's configuration.")
  private @Nullable Path file;

  @Option(
      names = "--data",
      paramLabel = "DIRECTORY",
      description = "Where the controller's own store keeps the data. Default: ./control.")
  private @Nullable Path data;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description =
          "Where the API and the page are served. Default: as in FILE, or 127.0.0.1:9696.")
  private @Nullable String listen;

  @Option(
      names = "--openflow",
      paramLabel = "HOST:PORT",
      description =
          "Without FILE, where bridges connect. Default: " + DriverConfig.USUAL_OPENFLOW + ".")
  private @Nullable String openFlow;

  @Option(
      names = "--ovsdb",
      paramLabel = "HOST:PORT",
      description =
          "Without FILE, where the switches' databases connect. Default: "
              + DriverConfig.USUAL_OVSDB
              + ".")
  private @Nullable String ovsdb;

  @Mixin private RunningTime time = new RunningTime();

  ControlVerb(Console console) {
    this.console = console;
  }

  static CommandLine commandLine(Console console) {
    return new CommandLine(new ControlVerb(console))
        .addSubcommand(new ControlJoinVerb(console))
        .addSubcommand(new ControlDemoVerb(console));
  }

  @Override
  public Integer call() throws InterruptedException, ExecutionException {
    ControlServer server;
    try {
      server = ControlServer.open(config().withLog(line -> console.err().print(line + "\n")));
    } catch (ConfigException
        | IllegalArgumentException
        | IllegalStateException
        | UncheckedIOException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
    try (server;
        ShutdownWork _ = new ShutdownWork(server::close)) {
      var _ =
          server
              .ready()
              .thenRun(() ->
                  console
                      .out()
                      .print("serving the API and the page on " + server.endpoint() + "\n"));
      return time.await("the controller", server.failure(), console);
    }
  }

  private ControlConfig config() {
    if (file != null && data != null) {
      throw BadFile.whole(file.toString(), "it names the store", "leave out --data");
    }
    ControlConfig config =
        file != null
            ? ControlConfig.read(file)
            : ControlConfig.of(Objects.requireNonNullElse(data, USUAL_DATA))
                .withListen(ControlConfig.USUAL_ADDRESS)
                .withUsualSwitchPorts();
    if (openFlow != null || ovsdb != null) {
      if (file != null) {
        throw BadFile.whole(
            file.toString(), "it says where switches connect", "leave out --openflow and --ovsdb");
      }
      config =
          config.withSwitchPorts(
              DriverConfig.address(
                  Objects.requireNonNullElse(openFlow, DriverConfig.USUAL_OPENFLOW)),
              DriverConfig.address(Objects.requireNonNullElse(ovsdb, DriverConfig.USUAL_OVSDB)));
    }
    return listen == null ? config : config.withListen(Address.parseUrl(listen, false));
  }
}
