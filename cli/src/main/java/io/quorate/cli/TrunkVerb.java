package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.udp.ConfigReloader;
import io.quorate.trunk.udp.RelayConfig;
import io.quorate.trunk.udp.UdpRelay;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.Security;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate trunk}: runs a relay for UDP endpoints. */
@Command(
    name = "trunk",
    description = {
      "Keeps one TCP connection to each peer in FILE, and carries the datagrams of local UDP"
          + " programs over it. Changes to the file's peers and endpoints apply while it runs"
          + " (docs/built-on/trunk.md)."
    },
    footer = {
      "  ./quorate trunk a.yaml",
      "  ./quorate trunk a.yaml --status",
      "  ./quorate trunk loop --blocks 64KiB --lz4"
    })
final class TrunkVerb implements Callable<Integer> {

  private static final long INTERVAL_NS = 1_000_000_000;

  private final Console console;

  @Parameters(paramLabel = "FILE", arity = "0..1", description = "The trunk's configuration.")
  private @Nullable Path file;

  @Option(names = "--status", description = "Show a table of peers and endpoints every second.")
  private boolean status;

  @Option(names = "--json", description = "Print the status as one line of JSON every second.")
  private boolean json;

  @Mixin private RunningTime time = new RunningTime();

  private TrunkVerb(Console console) {
    this.console = console;
  }

  static CommandLine commandLine(Console console) {
    return new CommandLine(new TrunkVerb(console)).addSubcommand(new TrunkLoopVerb(console));
  }

  @Override
  public Integer call() throws InterruptedException {
    if (file == null) {
      throw BadFile.whole(
          "trunk", "needs a configuration file, or 'loop'", "see docs/built-on/trunk.md");
    }
    // By default the JVM would keep a peer's old address for 30 seconds.
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    LiveTable screen = new LiveTable(console);
    ConfigReloader reloader = new ConfigReloader(file, screen::log);
    UdpRelay relay;
    try {
      relay = UdpRelay.open(RelayConfig.read(file), screen::log);
    } catch (ConfigException | IllegalArgumentException | UncheckedIOException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
    try (relay;
        ShutdownWork interruption = new ShutdownWork(relay::close)) {
      screen.log("listening on " + relay.address());
      long start = System.nanoTime();
      do {
        TimeUnit.NANOSECONDS.sleep(Math.min(INTERVAL_NS, time.ns() - (System.nanoTime() - start)));
        interruption.notDuring(() -> reloader.poll(relay));
        if (json) {
          console.out().printJson(TrunkStatus.json(interruption.notDuring(relay::stats)));
        } else if (status) {
          screen.show(TrunkStatus.text(interruption.notDuring(relay::stats)));
        }
      } while (System.nanoTime() - start < time.ns() && !console.out().hasFailed());
    }
    return ExitCode.FINE;
  }
}
