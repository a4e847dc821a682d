package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.JoinedStatus;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.topology.NamespaceGroup;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code quorate live}: the fabric on real Open vSwitch. */
@Command(
    name = "live",
    description = {
      "Runs the same fabric files, flows, programs and replicas as in the simulator, on bridges in"
          + " network namespaces of their own. Needs root, Open vSwitch and /dev/net/tun;"
          + " `./quorate doctor` says what is missing (docs/run/live.md)."
    },
    footer = {
      "  sudo ./quorate live up fabrics/wan-three.yaml",
      "  sudo ./quorate live run fabrics/wan-three.yaml --duration 30s --faults"
          + " faults/leader-dies.yaml",
      "  sudo ./quorate live status",
      "  sudo ./quorate live down"
    })
final class LiveVerb implements Runnable {

  @Spec private CommandSpec spec = CommandSpec.create();

  static CommandLine commandLine(Console console) {
    CommandLine line = new CommandLine(new LiveVerb());
    line.addSubcommand(new LiveUpVerb(console));
    line.addSubcommand(new LiveRunVerb(console));
    line.addSubcommand(new LiveReloadVerb(console));
    line.addSubcommand(new Status(console));
    line.addSubcommand(new LiveBackupVerb(console));
    line.addSubcommand(new LiveResyncVerb(console));
    line.addSubcommand(new LiveTrustVerb(console));
    line.addSubcommand(new LiveSkipVerb(console));
    line.addSubcommand(new LiveRestartVerb(console));
    line.addSubcommand(new LiveRebuildVerb(console));
    line.addSubcommand(new LiveDownVerb(console));
    line.addSubcommand(new LiveKeysVerb(console));
    line.addSubcommand(LiveJoinVerb.commandLine(console));
    line.addSubcommand(new LiveReplaceVerb(console));
    return line;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "no command given; the commands are up, run, reload, status, resync, trust, skip, rebuild,"
            + " restart, backup, down, keys, join, replace");
  }

  /** Turns failures into one-line errors; the remedy follows a semicolon in the message. */
  static <T> T told(Console console, Supplier<T> action) {
    return told("live", console, action);
  }

  static <T> T told(String verb, Console console, Supplier<T> action) {
    try {
      return action.get();
    } catch (TopologyException | PortException e) {
      String message = String.valueOf(e.getMessage());
      int remedy = message.indexOf("; ");
      throw remedy < 0
          ? BadFile.whole(
              verb,
              message,
              ShellText.asCalled(console, "quorate doctor checks what this machine lacks"))
          : BadFile.whole(
              verb,
              message.substring(0, remedy),
              ShellText.asCalled(console, message.substring(remedy + 2)));
    }
  }

  @Command(
      name = "status",
      header = "Lists the running fabrics and the state of their switches.",
      description = {
        "Prints a line for each switch of each live or attached fabric. Further lines show the"
            + " packet log, the service hosts that have been out of step, and the hosts of a plain network.",
        "A fabric on several machines also gets a line for each machine, and for each problem of its set-up."
      },
      footer = {"  sudo ./quorate live status"})
  static final class Status implements Callable<Integer> {
    private final Console console;

    Status(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() {
      LiveFabrics.requireAccess();
      List<String> names = LiveFabrics.running();
      List<String> attached = told(console, LiveFabrics::describeAttached);
      List<String> joined =
          told(
              console,
              () ->
                  JoinedFabric.names().stream()
                      .flatMap(name -> JoinedFabric.named(name).stream())
                      .flatMap(each -> new JoinedStatus(each).lines().stream())
                      .toList());
      if (names.isEmpty() && attached.isEmpty() && joined.isEmpty()) {
        console.out().print("live: no fabric is running%n".formatted());
      }
      for (String name : names) {
        if (NamespaceGroup.isOne(UpOptions.defaults().runDirectory(name))) {
          console.out().print(name + ": switches and hosts for a controller\n");
        } else {
          told(console, () -> LiveFabrics.describe(LiveFabrics.open(name)))
              .forEach(line -> console.out().print(line + "\n"));
        }
      }
      Stream.concat(joined.stream(), attached.stream())
          .forEach(line -> console.out().print(line + "\n"));
      return ExitCode.FINE;
    }
  }
}
