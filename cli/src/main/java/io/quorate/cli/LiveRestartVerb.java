package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.operations.service.ReplayWait;
import io.quorate.operations.service.RunningService;
import io.quorate.operations.service.ServiceRescue;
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
      "Compares the hosts' files, and stores those of one server in place of the log. All servers"
          + " then start from those files, with today's programs, settings and certificates."
          + " Connections break. If the server cannot save its data, or the new server does not"
          + " start, the former servers go on. Needs a server that keeps its data in files: a recipe that does, or"
          + " --data-in-files"
          + " (docs/run/operate.md).",
      "If no server works, the command takes the files of the host that has come furthest. If data"
          + " may be lost, it says so, and changes nothing without --accept-loss."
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

  @Option(
      names = "--accept-loss",
      description = "Restart even if the best files may lack acknowledged writes.")
  private boolean acceptsLoss;

  LiveRestartVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    return LiveVerb.told(console, this::restart);
  }

  private int restart() {
    RunningService service = RunningService.of(name, "a restart");
    ServiceRestart restart = new ServiceRestart(service);
    if (cancels) {
      return cancel(restart);
    }
    restart.requireDataInFiles();
    LiveFabrics.requireSameVariables(service.live().runDirectory(), service.live().fabric());
    ServiceRescue rescue = new ServiceRescue(service, console::complain);
    Runnable end =
        () -> {
          rescue.giveUp();
          restart.setRoomFree(false);
        };
    try (ShutdownWork _ = new ShutdownWork(end)) {
      restart.setRoomFree(true);
      String outcome =
          rescue.isNeeded() ? "the files of " + rescue.run(acceptsLoss) : renew(restart);
      boolean areAllBack =
          ReplayWait.await(
              service.switches(), service.options().hosts(), () -> true, console::complain);
      console
          .out()
          .print(
              "live: %s has restarted from %s%s%n"
                  .formatted(
                      service.live().fabric().name(),
                      outcome,
                      areAllBack ? "" : ", but not all hosts are back"));
      return areAllBack ? ExitCode.FINE : ExitCode.UNKNOWN;
    } finally {
      end.run();
    }
  }

  private int cancel(ServiceRestart restart) {
    if (!restart.cancel()) {
      throw BadFile.whole(
          "--cancel",
          "no restart is under way",
          "to undo a finished restart, see docs/run/operate.md#going-back");
    }
    console.out().print("live: the restart is cancelled%n".formatted());
    return ExitCode.FINE;
  }

  private String renew(ServiceRestart restart) {
    long begunNs = System.nanoTime();
    restart.order(RestartOrder.NOW, acceptsLoss, console::complain);
    return String.format(Locale.ROOT, "its files in %.1f s", (System.nanoTime() - begunNs) / 1e9);
  }
}
