package io.quorate.cli;

import io.quorate.fabric.file.BadFile;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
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

/** {@code quorate store}: runs one member of a store. */
@Command(
    name = "store",
    description = {
      "Serves etcd's v3 API, as gRPC and as JSON on one port. Without FILE, the store has one member. Logs to standard error, and exits with 1 if the member stops for good (docs/store.md)."
    },
    footer = {
      "  ./quorate store",
      "  ./quorate store --data /srv/store --listen 127.0.0.1:12379",
      "  ./quorate store a.yaml",
      "  ./quorate store restore snapshot.db"
    })
final class StoreVerb implements Callable<Integer> {

  static final String DATA = "Where a store of one member keeps its data. Default: ./store.";

  private static final Path USUAL_DATA = Path.of("store");

  private final Console console;

  @Parameters(paramLabel = "FILE", arity = "0..1", description = "The member's configuration.")
  private @Nullable Path file;

  @Option(names = "--data", paramLabel = "DIRECTORY", description = DATA)
  private @Nullable Path data;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      description = "Where clients connect. Default: as in FILE, or 127.0.0.1:2379.")
  private @Nullable String listen;

  @Option(
      names = "--insecure",
      description = "Serve clients beyond the loopback interface without TLS.")
  private boolean insecure;

  @Mixin private RunningTime time = new RunningTime();

  StoreVerb(Console console) {
    this.console = console;
  }

  static CommandLine commandLine(Console console) {
    return new CommandLine(new StoreVerb(console))
        .addSubcommand(new StoreFoundingVerb.Restore(console))
        .addSubcommand(new StoreFoundingVerb.Import(console));
  }

  @Override
  public Integer call() throws InterruptedException, ExecutionException {
    if (console.err().equals(System.err)) {
      LogLines.collect();
    }
    Store store;
    try {
      store = Store.open(config());
    } catch (ConfigException
        | IllegalArgumentException
        | IllegalStateException
        | UncheckedIOException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
    LogLines.print();
    try (store;
        ShutdownWork _ = new ShutdownWork(store::close)) {
      console.out().print("serving clients on " + store.endpoint() + "\n");
      return time.await("the member", store.failure(), console);
    }
  }

  private StoreConfig config() {
    StoreConfig config = config(file, data);
    config = listen == null ? config : config.withListen(Address.parse(listen));
    return insecure ? config.withInsecure(true) : config;
  }

  /** A member by its file; without one, the only member of a store. */
  static StoreConfig config(@Nullable Path file, @Nullable Path data) {
    if (file != null && data != null) {
      throw BadFile.whole(file.toString(), "it names the data directory", "leave out --data");
    }
    return file != null
        ? StoreConfig.read(file)
        : StoreConfig.of(Objects.requireNonNullElse(data, USUAL_DATA))
            .withListen(StoreConfig.USUAL_ADDRESS);
  }
}
