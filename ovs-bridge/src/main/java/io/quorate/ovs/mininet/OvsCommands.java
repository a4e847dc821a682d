package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs ovs-vsctl and ovs-ofctl against an existing Open vSwitch. */
final class OvsCommands {

  private static final String VERSION = "OpenFlow13";
  private static final String VERSIONS =
      "OpenFlow10,OpenFlow11,OpenFlow12,OpenFlow13,OpenFlow14,OpenFlow15";

  private final Shell shell;
  private final Path directory;

  OvsCommands(Shell shell, Path directory) {
    this.shell = shell;
    this.directory = directory;
  }

  /** True if its database can be asked. */
  boolean answers() {
    return Files.exists(database())
        && shell
                .attempt("", "ovs-vsctl", "--db=unix:" + database(), "--timeout=3", "list-br")
                .exit()
            == 0;
  }

  private Path database() {
    return directory.resolve("db.sock");
  }

  /** The network namespace in which the switch process has its ports. */
  Path namespace() {
    Path file = directory.resolve("ovs-vswitchd.pid");
    try {
      Path namespace = Path.of("/proc", Files.readString(file).strip(), "ns/net");
      if (Files.exists(namespace)) {
        return namespace;
      }
    } catch (IOException e) {
      // Reported below.
    }
    throw new TopologyException(
        "no ovs-vswitchd is running in "
            + directory
            + "; start Mininet, or name another --ovs-rundir");
  }

  String vsctl(String... arguments) {
    if (!Files.exists(database())) {
      throw new TopologyException(
          "no Open vSwitch database answers in "
              + directory
              + "; start Mininet, or name another --ovs-rundir");
    }
    List<String> command = new ArrayList<>();
    command.addAll(List.of("ovs-vsctl", "--db=unix:" + database(), "--timeout=20"));
    command.addAll(List.of(arguments));
    return shell.run(command.toArray(String[]::new));
  }

  /** The given columns of a table's rows, separated by commas. */
  List<String> rows(String table, String columns) {
    return vsctl(
            "--format=csv", "--data=bare", "--no-headings", "--columns=" + columns, "list", table)
        .lines()
        .toList();
  }

  /** Changes a flow on each bridge, whichever version of OpenFlow it speaks. */
  void flowMod(List<String> bridges, String change) {
    for (String each : bridges) {
      String socket = "unix:" + socket(each);
      shell.feed(change, "ovs-ofctl", "-O", VERSIONS, "add-flows", socket, "-");
    }
  }

  /** Waits two revalidator rounds, since the current one may predate the last frame. */
  void awaitCounters() {
    String control = directory + "/ovs-vswitchd." + namespace().getName(1) + ".ctl";
    for (int round = 0; round < 2; round++) {
      shell.run("ovs-appctl", "--timeout=60", "-t", control, "revalidator/wait");
    }
  }

  Path socket(String bridge) {
    return directory.resolve(bridge + ".mgmt");
  }

  String ofctl(String verb, String bridge, String... arguments) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("ovs-ofctl", "-O", VERSION, verb, "unix:" + socket(bridge)));
    command.addAll(List.of(arguments));
    return shell.run(command.toArray(String[]::new));
  }
}
