package io.quorate.cli;

import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.hosts.driver.RestartOrder;
import io.quorate.operations.server.OutsideFiles;
import io.quorate.operations.service.ReplayWait;
import io.quorate.operations.service.RunningService;
import io.quorate.operations.service.ServiceRescue;
import io.quorate.operations.service.ServiceRestart;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "restart",
    header = "Restarts the servers of a running service from their own files.",
    description = {
      "The members store the files of one server in place of the log. All servers then start from"
          + " those files, with today's programs, settings and certificates. Connections break. If the"
          + " new server does not start, the former servers go on. Needs --data-in-files"
          + " (docs/run/operate.md).",
      "If no server works, the command takes the files of the host that has come furthest. It"
          + " says what may be lost, and asks first on a terminal."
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

  @Mixin private Confirmation confirmation = new Confirmation();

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
    restart.requireDataInFiles();
    ServiceRescue rescue = new ServiceRescue(service, console::complain);
    Runnable end =
        () -> {
          rescue.giveUp();
          restart.setRoomFree(false);
        };
    try (ShutdownWork _ = new ShutdownWork(end)) {
      restart.setRoomFree(true);
      String outcome = rescue.isNeeded() ? rescue(rescue) : renew(service, restart);
      ReplayWait.await(
          service.switches(), service.options().hosts(), () -> true, console::complain);
      return service.live().fabric().name() + " has restarted from " + outcome;
    } finally {
      end.run();
    }
  }

  private String renew(RunningService service, ServiceRestart restart) {
    boolean isUpgrade = !new OutsideFiles(service.live().runDirectory()).changed().isEmpty();
    long begunNs = System.nanoTime();
    restart.order(RestartOrder.NOW);
    double seconds = (System.nanoTime() - begunNs) / 1e9;
    if (isUpgrade) {
      console.complain(
          "check that the new servers have the data: the former files are not kept, so only a backup leads back (docs/run/operate.md#upgrades)");
    }
    return String.format(Locale.ROOT, "its files, and took no requests for %.1f s", seconds);
  }

  private String rescue(ServiceRescue rescue) {
    Runnable confirm =
        () -> {
          if (!confirmation.allows(console, "Restart from these files, and give up the log")) {
            throw BadFile.whole("live restart", "was not confirmed", "all files and the log stay");
          }
        };
    return "the files of " + rescue.run(confirm);
  }
}
