package io.quorate.cli;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.file.BadFile;
import io.quorate.ovs.launch.ControllerProcess;
import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortException;
import io.quorate.ovs.run.LiveNetwork;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate live}: the fabric on real Open vSwitch. */
@Command(
    name = "live",
    description = {
      "The same fabric files, flows, programs and replicas as in the simulator, on bridges in"
          + " network namespaces of their own. Needs root, Open vSwitch and /dev/net/tun;"
          + " `./quorate doctor` says what is missing (docs/live.md)."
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
    line.addSubcommand(new Up(console));
    line.addSubcommand(new LiveRunVerb(console));
    line.addSubcommand(new LiveReloadVerb(console));
    line.addSubcommand(new Status(console));
    line.addSubcommand(new LiveRebuildVerb(console));
    line.addSubcommand(new Down(console));
    return line;
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "no command given; there are up, run, reload, status, rebuild, down");
  }

  /** Turns failures into one-line errors; the remedy follows a semicolon in the message. */
  static <T> T told(Console console, Supplier<T> action) {
    try {
      return action.get();
    } catch (TopologyException | PortException e) {
      String message = String.valueOf(e.getMessage());
      int mend = message.indexOf("; ");
      throw mend < 0
          ? BadFile.whole(
              "live",
              message,
              ShellText.asCalled(console, "quorate doctor looks for what is missing here"))
          : BadFile.whole(
              "live",
              message.substring(0, mend),
              ShellText.asCalled(console, message.substring(mend + 2)));
    }
  }

  @Command(
      name = "up",
      header = "Builds a fabric on real Open vSwitch and starts everything in it.",
      description = {
        "Bridges, namespaces, links, flows, replicas and servers; they stay until `live down`."
      },
      footer = {
        "  sudo ./quorate live up fabrics/wan-three.yaml",
        "  sudo ip netns exec q-wan-three-c1 ping -c 3 10.0.0.100"
      })
  static final class Up implements Callable<Integer> {
    private final Console console;

    @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file.")
    private String fabricName = "";

    @Mixin private LiveBuildOptions building = new LiveBuildOptions();

    Up(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() {
      Fabric fabric = KeptTables.fabric(console, fabricName);
      LiveFabric live;
      try (LiveFabricHold hold = new LiveFabricHold(console, fabric.name())) {
        live =
            told(
                console,
                () -> building.up(fabric, Path.of(fabricName), FaultSchedule.NONE, "", hold));
      }
      console
          .out()
          .print(
              "live: %s stands in %s; %s%n"
                  .formatted(
                      fabric.name(),
                      live.runDirectory(),
                      ShellText.asCalled(console, "quorate live down takes it away")));
      return ExitCode.FINE;
    }
  }

  @Command(
      name = "down",
      header = "Removes live fabrics.",
      description = {
        "Ends their processes and removes their bridges, namespaces and files, including the"
            + " leftovers of a killed run. An unknown name is an error."
      },
      footer = {"  sudo ./quorate live down", "  sudo ./quorate live down wan-three"})
  static final class Down implements Callable<Integer> {
    private final Console console;

    @Parameters(
        arity = "0..*",
        paramLabel = "NAME",
        description = "Names of fabrics. Default: all.")
    private List<String> names = List.of();

    Down(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() {
      List<String> standing = names();
      for (String name : names.isEmpty() ? standing : names) {
        if (told(console, () -> LiveFabric.down(UpOptions.defaults().runDirectory(name)))) {
          console.out().print("live: %s is gone%n".formatted(name));
        } else {
          throw unknown(name, standing);
        }
      }
      return ExitCode.FINE;
    }
  }

  @Command(
      name = "status",
      header = "Lists the running fabrics and the state of their switches.",
      description = {
        "One line for each switch of each live fabric, and for each host of a plain network."
      },
      footer = {"  sudo ./quorate live status"})
  static final class Status implements Callable<Integer> {
    private final Console console;

    Status(Console console) {
      this.console = console;
    }

    @Override
    public Integer call() {
      List<Path> places = standing();
      if (places.isEmpty()) {
        console.out().print("live: nothing stands%n".formatted());
      }
      for (Path place : places) {
        LiveFabric live = told(console, () -> LiveFabric.open(place));
        console.out().print("%s, %s links%n".formatted(live.fabric().name(), live.links()));
        told(console, () -> describe(live))
            .forEach(line -> console.out().print("  %s%n".formatted(line)));
      }
      return ExitCode.FINE;
    }
  }

  private static List<String> describe(LiveFabric live) {
    List<String> lines = new ArrayList<>(new ControllerProcess(live).describe());
    lines.addAll(
        live.fabric().hasPaxos()
            ? new FabricProcesses(live, LaunchOptions.of(live)).describe()
            : new LiveNetwork(live, _ -> {}).describeHosts());
    return lines;
  }

  static Path requireStanding(String name) {
    List<String> standing = names();
    if (!standing.contains(name)) {
      throw unknown(name, standing);
    }
    return UpOptions.defaults().runDirectory(name);
  }

  private static BadFile unknown(String name, List<String> standing) {
    return BadFile.whole(
        name,
        "no such fabric stands",
        standing.isEmpty() ? "nothing does" : "there is " + String.join(", ", standing));
  }

  private static List<String> names() {
    return standing().stream().map(each -> String.valueOf(each.getFileName())).toList();
  }

  private static List<Path> standing() {
    Path root = UpOptions.defaultRoot();
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> places = Files.list(root)) {
      return places.filter(LiveFabric::isOne).sorted().toList();
    } catch (java.io.IOException e) {
      throw BadFile.whole(root.toString(), "cannot be read: " + e.getMessage(), "are you root?");
    }
  }
}
