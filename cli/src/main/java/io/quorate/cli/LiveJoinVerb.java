package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Machines;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.scenario.ProgramVersion;
import io.quorate.operations.agent.Agent;
import io.quorate.operations.agent.AgentOptions;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.MachineKeys;
import io.quorate.operations.server.FirstFiles;
import io.quorate.operations.service.LiveFabrics;
import io.quorate.ovs.launch.MachineLimits;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.AgentFiles;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.UpOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "join",
    header = "Builds and runs this machine's part of a fabric on several machines.",
    description = {
      "Run this command on each machine of the fabric file. A machine finds its own"
          + " entry by its address. The first start waits until all machines answer and are"
          + " set up correctly. The command stays in the foreground, and restarts processes"
          + " that end.",
      "The data is in /var/lib/quorate/NAME, and stays there for the next start"
          + " (docs/run/machines.md)."
    },
    footer = {
      "  sudo ./quorate live join fabrics/three-machines.yaml --keys keys/m1",
      "  sudo ./quorate live join fabrics/three-machines.yaml --insecure --links direct"
    })
final class LiveJoinVerb implements Callable<Integer> {
  private final Console console;

  @Parameters(index = "0", paramLabel = "FABRIC", description = "Fabric file with machines.")
  private String fabricName = "";

  @Option(
      names = "--keys",
      paramLabel = "DIR",
      description =
          "This machine's directory from `live keys`. Required, unless --insecure is given.")
  private @Nullable Path keys;

  @Option(
      names = "--insecure",
      description =
          "Use no keys. Anyone who reaches the machines can then forge frames, and read, stop or"
              + " erase the fabric.")
  private boolean insecure;

  @Mixin private MetricsOption metrics = new MetricsOption();

  @Mixin private ListenOption listen = new ListenOption();

  @Mixin private LiveBuildOptions building = new LiveBuildOptions();

  @Mixin private LastingOptions lasting = new LastingOptions();

  private LiveJoinVerb(Console console) {
    this.console = console;
  }

  static CommandLine commandLine(Console console) {
    CommandLine line = new CommandLine(new LiveJoinVerb(console));
    CommandSpec spec = line.getCommandSpec();
    Stream.of("--key", "--capture").map(spec::findOption).forEach(spec::remove);
    return line;
  }

  static Machines machines(Console console, String fabricName) {
    return Machines.parse(new ProjectFiles(console.home()).foundFabric(fabricName).text());
  }

  static Machines requireMachines(Console console, String fabricName) {
    Machines machines = machines(console, fabricName);
    if (machines.all().isEmpty()) {
      throw BadFile.whole(
          fabricName, "names no machines", "add \"machines\", as in fabrics/three-machines.yaml");
    }
    return machines;
  }

  @Override
  public Integer call() {
    Machines machines = requireMachines(console, fabricName);
    if ((keys == null) != insecure) {
      throw BadFile.whole(
          "live join",
          insecure ? "--insecure contradicts --keys" : "--keys is missing",
          "give the directory from `live keys`, or --insecure on a network that you trust");
    }
    if (keys != null && !Files.exists(new MachineKeys(keys).groupKey())) {
      throw BadFile.whole(
          "--keys " + keys,
          "has no group.key that this user can see",
          "give this machine's directory from `live keys`, and run as root");
    }
    if (insecure) {
      building.serverData.withoutSharedKey();
      lasting.withoutSharedKey();
    }
    Fabric fabric = KeptTables.fabric(console, fabricName);
    OwnCode.requireNone(fabric, "on several machines");
    return LiveVerb.told(console, () -> join(fabric, machines));
  }

  private int join(Fabric fabric, Machines machines) {
    UpOptions up = building.options().withRoot(AgentFiles.root());
    Path folder = up.runDirectory(fabric.name());
    if (new DataFolder(folder).isOurs()) {
      throw BadFile.whole(
          folder.toString(),
          "holds the data of a fabric on one machine",
          "give this fabric another name, or stop that fabric and move its folder");
    }
    boolean isOnDisk = LiveFabrics.hasServiceHosts(fabric);
    LaunchOptions common =
        lasting.addTo(building.launch(isOnDisk, AgentOptions.hasPlainLog(folder)), fabric);
    LiveFabrics.requireSupported(fabric, common);
    Part part = AgentOptions.partOfThisMachine(machines, fabricName);
    new MachineLimits(fabric, part, common.hosts()).requireMemory();
    LaunchOptions launch = listen.addTo(common, fabric, part, metrics);
    LiveBuildOptions.nameIgnored(fabric, up.links(), launch, console);
    LiveBuildOptions.nameTooFewHosts(fabric, console);
    new FirstFiles(folder, launch.hosts().files()).requireSameAsKept();
    lasting.requireSameEnvironment(
        folder, launch, "To apply it, begin a new fabric, with a backup as --files");
    AgentOptions options =
        new AgentOptions(
            fabric,
            part,
            up,
            launch,
            keys == null ? null : new MachineKeys(keys.toAbsolutePath()),
            metrics.address(),
            ProgramVersion.ofJarWith(Agent.class));
    LiveFabrics.warnOfServers(folder, launch, console::complain);
    Agent agent =
        new Agent(options, lasting.changes(folder, launch, console::complain), console::complain);
    if (launch.listen() != null) {
      // If an earlier "live join" was killed, its leftover processes may still hold the
      // --listen port. Stop them before checking that the port is free.
      LiveFabric.stop(folder);
      ListenOption.check(launch, folder);
    }
    return keep(agent, fabric.name());
  }

  private int keep(Agent agent, String name) {
    try (ShutdownWork exit = new ShutdownWork(agent::stop)) {
      agent.run();
      exit.pass();
    }
    console.out().print("live: %s has stopped on this machine%n".formatted(name));
    return ExitCode.FINE;
  }
}
