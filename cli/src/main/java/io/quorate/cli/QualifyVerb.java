package io.quorate.cli;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.file.BadFile;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.hosts.process.StartScript;
import io.quorate.hosts.qualify.Recording;
import io.quorate.hosts.qualify.Verdict;
import io.quorate.operations.qualify.Enclosure;
import io.quorate.operations.qualify.RealLab;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code quorate qualify}: whether a server can be replicated, and if not, why. */
@Command(
    name = "qualify",
    description = {
      "Runs your client against one copy of the server, and replays the client's"
          + " requests on other copies. Reports the first reply that differs, the likely"
          + " cause and a fix (docs/run/qualify.md). Also runs the client against the server"
          + " on plain Linux. Needs no root and no fabric. Exits with 1 if the server cannot"
          + " be replicated with these options, and with 3 if the experiments are"
          + " inconclusive."
    },
    footer = {
      "  ./quorate qualify --tcp --port 7000 --server examples/servers/redis/serve \\",
      "      --client 'redis-cli -h $SERVICE_ADDRESS -p $SERVICE_PORT incr a'",
      "  ./quorate qualify --port 53 --server 'dnsmasq -k -C dns.conf' \\",
      "      --client 'dig @$SERVICE_ADDRESS www.example.test'"
    })
final class QualifyVerb implements Callable<Integer> {

  private static final long BUDGET_NS = 60_000_000_000L;

  private final Console console;

  @Spec private @Nullable CommandSpec spec;

  @Mixin private final ServicePortOption port = new ServicePortOption();

  @Mixin private final ServerStartOptions start = new ServerStartOptions();

  @Option(
      names = "--server",
      converter = ShippedRecipes.ShellCommand.class,
      required = true,
      paramLabel = "COMMAND",
      description =
          "Shell command that runs the server in the foreground. As with live up, it gets"
              + " $HOST_NAME, $HOST_ADDRESS, $SERVICE_ADDRESS, $SERVICE_PORT and an empty $SERVER_DIR.")
  private String server = "";

  @Option(
      names = "--client",
      converter = ShippedRecipes.ShellCommand.class,
      required = true,
      paramLabel = "COMMAND",
      description =
          "Shell command that uses the server at $SERVICE_ADDRESS and $SERVICE_PORT, and"
              + " exits with 0. The command may be run several times.")
  private String client = "";

  @Option(
      names = "--deterministic",
      negatable = true,
      description =
          "Qualify the server in deterministic mode. Default: as `live up` runs it, which is in that"
              + " mode unless you give --no-deterministic.")
  private @Nullable Boolean deterministic;

  @Option(names = "--tcp", description = "Qualify the server for a fabric that serves TCP.")
  private boolean tcp;

  @Option(
      names = "--record",
      paramLabel = "FILE",
      description = "Save what the client has sent, for --requests of run and soak. Default: none.")
  private @Nullable Path record;

  @Option(
      names = "--may-differ",
      paramLabel = "REGEX",
      description =
          "Regular expression for the requests whose replies are not compared. It is"
              + " searched for in the first 512 bytes of a request. Default: none.")
  private @Nullable String mayDiffer;

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "Real-time limit. One run of the client may take a third of this time. Default:"
              + " 60s, plus four times a given --start-timeout.")
  private @Nullable Long budgetNs;

  QualifyVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException {
    StartScript.requireUnixLines(server);
    StartScript.requireUnixLines(client);
    if (record != null) {
      ResultFile.requireReplaceable("--record", record, "a recording", Recording::isRecording);
    }
    boolean isPlain = Boolean.FALSE.equals(deterministic);
    if (isPlain && tcp) {
      throw BadFile.whole("--no-deterministic", "contradicts --tcp", "leave it out");
    }
    Pattern spared =
        mayDiffer == null ? null : HostOptions.pattern(ServiceHostOptions.pattern(mayDiffer));
    long startNs = start.hasTimeout() ? start.read().timeout().toNanos() : 0;
    RealLab.Subject subject =
        new RealLab.Subject(
            server,
            client,
            port.read(),
            tcp,
            !isPlain,
            spared,
            budgetNs == null ? BUDGET_NS + 4 * startNs : budgetNs,
            start.read(),
            startNs);
    try {
      return Enclosure.canEnter() ? runEnclosed() : report(qualify(RealLab.of(subject)));
    } catch (TopologyException | PortException | ServerFailure e) {
      console.complain("qualify: " + e.getMessage());
      return ExitCode.BAD_INPUT;
    }
  }

  /** The second JVM prints a few lines, which fit its pipes. */
  private int runEnclosed() throws IOException {
    List<String> words =
        Objects.requireNonNull(spec).root().commandLine().getParseResult().originalArgs();
    Process jvm = Enclosure.start(Main.class, words);
    ShutdownWork interruption =
        new ShutdownWork(() -> {
          jvm.toHandle().destroy();
          var _ = jvm.onExit().join();
        });
    jvm.errorReader().lines().forEach(each -> console.err().print(each + "\n"));
    jvm.inputReader().lines().forEach(each -> console.out().print(each + "\n"));
    int code = jvm.onExit().join().exitValue();
    interruption.pass();
    return code;
  }

  private Verdict qualify(RealLab lab) {
    Path file = record;
    ShutdownWork interruption = new ShutdownWork(lab::close);
    try (lab) {
      return lab.qualify(file == null ? null : recording -> save(recording.text(), file));
    } finally {
      interruption.pass();
    }
  }

  private static void save(String recording, Path file) {
    if (recording.length() > Recording.CHARS_MAX) {
      throw BadFile.whole("--record " + file, "would exceed 64 MiB", "let the client do less");
    }
    AtomicFile.write(file, out -> out.write(recording));
  }

  private int report(Verdict verdict) {
    if (verdict.answer() == Verdict.Answer.BAD_INPUT) {
      verdict.lines().forEach(console::complain);
    } else {
      verdict.lines().forEach(each -> console.out().print(each + "\n"));
    }
    return switch (verdict.answer()) {
      case FINE -> ExitCode.FINE;
      case NEEDS_LIBRARY, CANNOT -> ExitCode.VIOLATION;
      case BAD_INPUT -> ExitCode.BAD_INPUT;
      case UNKNOWN -> ExitCode.UNKNOWN;
    };
  }
}
