package io.quorate.cli;

import io.quorate.fabric.qualify.Verdict;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.qualify.NamespaceLab;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.TopologyException;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code quorate qualify}: whether a server can be replicated, and if not, why. */
@Command(
    name = "qualify",
    description = {
      "Runs your client against one copy of the server, feeds its requests to other copies, and"
          + " names the first reply that differs, the likely cause and what helps"
          + " (docs/run/qualify.md). Needs root, but no fabric. Exits with 1 if the server cannot"
          + " be replicated with these options, and with 3 if the experiments do not tell."
    },
    footer = {
      "  sudo ./quorate qualify --port 53 --server 'dnsmasq -k -C dns.conf' \\",
      "      --client 'dig @$SERVICE_ADDRESS www.example.test'"
    })
final class QualifyVerb implements Callable<Integer> {

  private final Console console;

  @Mixin private final ServicePortOption port = new ServicePortOption();

  @Option(
      names = "--server",
      required = true,
      paramLabel = "COMMAND",
      description =
          "Shell command that runs the server in the foreground. As with live up, it gets"
              + " $HOST_NAME, $HOST_ADDRESS, $SERVICE_ADDRESS, $SERVICE_PORT and an empty $SERVER_DIR.")
  private String server = "";

  @Option(
      names = "--client",
      required = true,
      paramLabel = "COMMAND",
      description =
          "Shell command that uses the server at $SERVICE_ADDRESS and $SERVICE_PORT, and exits"
              + " with 0. It may be run twice.")
  private String client = "";

  @Option(
      names = "--deterministic",
      description = "Qualify the server for a fabric with this option.")
  private boolean deterministic;

  @Option(
      names = "--may-differ",
      paramLabel = "REGEX",
      description =
          "Finds the requests whose replies are not compared, in their first 512 bytes. Default:"
              + " none.")
  private @Nullable String mayDiffer;

  @Option(
      names = "--budget",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Real-time limit, of which a run of the client has a third. Default: 60s.")
  private long budgetNs = 60_000_000_000L;

  QualifyVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Pattern spared =
        mayDiffer == null ? null : HostOptions.pattern(ServiceHostOptions.pattern(mayDiffer));
    NamespaceLab lab =
        new NamespaceLab(new NamespaceLab.Subject(server, client, port.read(), budgetNs));
    Verdict verdict;
    ShutdownWork interruption = new ShutdownWork(lab::close);
    try (lab) {
      verdict = lab.qualify(deterministic, spared);
    } catch (TopologyException | PortException e) {
      interruption.pass();
      console.complain("qualify: " + e.getMessage());
      return ExitCode.BAD_INPUT;
    }
    interruption.pass();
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
