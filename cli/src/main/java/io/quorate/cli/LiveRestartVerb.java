package io.quorate.cli;

import io.quorate.fabric.hosts.driver.RestartOrder;
import io.quorate.operations.service.ReplayWait;
import io.quorate.operations.service.RunningService;
import io.quorate.operations.service.ServiceRestart;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restart",
    header = "Restarts the servers of a running service from their own files.",
    description = {
      "The members store the files of one server in place of the log. All servers then start from"
          + " those files, with today's programs, settings and certificates. Connections break. If the"
          + " new server does not start, the former servers go on. Needs --data-in-files"
          + " (docs/run/operate.md)."
    },
    footer = {"  sudo ./quorate live restart"})
final class LiveRestartVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(
      arity = "0..1",
      paramLabel = "NAME",
      description = "Name of a running fabric. Default: the only one.")
  private @Nullable String name;

  @Option(
      names = "--cancel",
      description =
          "Give up a restart whose servers do not start, and go on with the former servers and their log.")
  private boolean cancels;

  LiveRestartVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    console.out().print("live: %s%n".formatted(LiveVerb.told(console, this::restart)));
    return ExitCode.FINE;
  }

  private String restart() {
    RunningService service = RunningService.of(name, "a restart");
    ServiceRestart restart = new ServiceRestart(service);
    if (cancels) {
      return restart.cancel() ? "the restart is cancelled" : "no restart is under way";
    }
    long begunNs = System.nanoTime();
    restart.order(RestartOrder.NOW);
    double seconds = (System.nanoTime() - begunNs) / 1e9;
    ReplayWait.await(
        service.switches(),
        service.options().hosts().start().timeout(),
        () -> true,
        console::complain);
    return String.format(
        Locale.ROOT,
        "%s has restarted from its files, and took no requests for %.1f s",
        service.live().fabric().name(),
        seconds);
  }
}
