package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.store.Store;
import io.quorate.store.StoreConfig;
import io.quorate.store.flags.EtcdFlags;
import io.quorate.store.flags.EtcdMember;
import io.quorate.store.service.Services;
import io.quorate.trunk.config.ConfigException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code quorate store}: runs one member of a store. */
@Command(
    name = "store",
    description = {
      "Serves etcd's v3 API, as gRPC and as JSON on one port. Without FILE, the store"
          + " has one member. Also takes the flags and variables of etcd"
          + " (docs/built-on/etcd-flags.md). Logs to standard error, and exits with 1 if the"
          + " member fails permanently (docs/built-on/store.md)."
    },
    footer = {
      "  ./quorate store",
      "  ./quorate store --data /srv/store --listen 127.0.0.1:12379",
      "  ./quorate store a.yaml",
      "  ./quorate store --name a --data-dir a.etcd --auto-compaction-retention 1h",
      "  ./quorate store restore snapshot.db"
    })
final class StoreVerb implements Callable<Integer> {

  static final String DATA = "Where a store of one member keeps its data. Default: ./store.";

  private static final Path USUAL_DATA = Path.of("./store");

  private static final Duration JOINING_TIME = Duration.ofMinutes(1);

  private final Console console;
  private final EtcdFlags etcd = new EtcdFlags();
  private volatile boolean hasEnded;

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

  @Option(
      names = "--etcd-defaults",
      description =
          "Use etcd's defaults for the name, the directory and the ports, and exit with 0 after"
              + " SIGTERM or Ctrl-C.")
  private boolean hasEtcdDefaults;

  @Option(
      names = {"--version", "-version"},
      hidden = true)
  private boolean showsVersion;

  @Mixin private RunningTime time = new RunningTime();

  StoreVerb(Console console) {
    this.console = console;
  }

  static CommandLine commandLine(Console console) {
    StoreVerb verb = new StoreVerb(console);
    CommandLine line =
        new CommandLine(verb)
            .addSubcommand(new StoreFoundingVerb.Restore(console))
            .addSubcommand(new StoreFoundingVerb.Import(console));
    line.getCommandSpec()
        .preprocessor((words, _, _, _) -> {
          verb.takeEtcdFlags(words, line);
          return false;
        });
    return line;
  }

  /** They are too many for the help, and follow the rules of another parser. */
  private void takeEtcdFlags(List<String> stack, CommandLine line) {
    if (!stack.isEmpty() && !line.getSubcommands().containsKey(stack.getLast())) {
      try {
        List<String> others = etcd.take(stack.reversed());
        stack.clear();
        stack.addAll(others.reversed());
      } catch (IllegalArgumentException e) {
        throw new ParameterException(line, String.valueOf(e.getMessage()));
      }
    }
  }

  @Override
  public Integer call() throws InterruptedException, ExecutionException {
    if (showsVersion) {
      // Test harnesses read the third word.
      console
          .out()
          .print(
              "etcd Version: "
                  + Services.ETCD_VERSION
                  + "\nServed by "
                  + new Version().getVersion()[0]
                  + "\n");
      return ExitCode.FINE;
    }
    if (console.err().equals(System.err)) {
      LogLines.collect();
    }
    Store store;
    List<String> notes = new ArrayList<>();
    try {
      etcd.addVariables(System.getenv());
      EtcdMember member = new EtcdMember(etcd, notes::add, JOINING_TIME);
      store = Store.open(config(member));
      member.noteIfAlone(store.status());
    } catch (ConfigException
        | IllegalArgumentException
        | IllegalStateException
        | UncheckedIOException e) {
      console.complain(String.valueOf(e.getMessage()));
      return ExitCode.BAD_INPUT;
    }
    notes.forEach(console::complain);
    LogLines.print();
    try (store;
        ShutdownWork _ = new ShutdownWork(() -> stopOnSignal(store))) {
      console.out().print("serving clients on " + store.endpoint() + "\n");
      if (hasEtcdDefaults || System.getenv(SystemdNotifier.VARIABLE) != null) {
        whenReady(store, this::sayReady);
      }
      int code = time.await("the member", store.failure(), console);
      // As etcd, so that no supervisor starts it again.
      return store.isRemoved() ? ExitCode.FINE : code;
    } finally {
      hasEnded = true;
    }
  }

  /** For systemd, etcd's end by a signal is clean, but Java's exit code 143 is a failure. */
  private void stopOnSignal(Store store) {
    store.close();
    if (hasEtcdDefaults) {
      Runtime.getRuntime().halt(ExitCode.FINE);
    }
  }

  /** As etcd, a member is ready once it has read with a majority. */
  private void whenReady(Store store, Runnable action) {
    var _ =
        store
            .get("ready")
            .whenComplete((_, failure) -> {
              if (failure == null) {
                action.run();
              } else if (!hasEnded) {
                CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS)
                    .execute(() -> whenReady(store, action));
              }
            });
  }

  private void sayReady() {
    if (hasEtcdDefaults) {
      console.complain("ready to serve client requests"); // Test harnesses wait for these words.
    }
    SystemdNotifier.sayReady(console);
  }

  private StoreConfig config(EtcdMember member) {
    Optional<String> described =
        hasEtcdDefaults ? Optional.of("--etcd-defaults") : etcd.describingMember();
    if (described.isPresent() && file != null) {
      throw BadFile.whole(
          file.toString(),
          "it describes the member, and so does " + described.get(),
          "use only one of them");
    }
    StoreConfig config;
    if (described.isPresent()) {
      if (data != null) {
        etcd.add("data-dir", "--data", data.toString());
      }
      if (listen != null) {
        etcd.add("listen-client-urls", "--listen", listen);
      }
      if (hasEtcdDefaults) {
        member.refuseToLeave(USUAL_DATA);
      } else {
        member.keepTo(USUAL_DATA);
      }
      config = member.config();
    } else {
      config = member.withSettings(config(file, data));
      config = listen == null ? config : config.withListenUrls(List.of(listen));
    }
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
