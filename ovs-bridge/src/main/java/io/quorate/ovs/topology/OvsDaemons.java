package io.quorate.ovs.topology;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A private ovsdb-server and ovs-vswitchd: their database, sockets and process files are in the
 * fabric's run directory, and they see no interfaces but those of the switches' namespace.
 */
final class OvsDaemons {

  static final String DATABASE = "ovsdb-server";
  static final String SWITCH = "ovs-vswitchd";

  /**
   * The switch allocates and frees 32 MTU-sized buffers per poll of a port; without this setting
   * glibc would return the memory to the kernel each time.
   */
  private static final String KEEPS_MEMORY = "MALLOC_TRIM_THRESHOLD_=" + (64 << 20);

  /** Lets glibc's per-thread cache hold a poll's 32 packet headers; by default it holds 7. */
  private static final String CACHES_HEADERS = "GLIBC_TUNABLES=glibc.malloc.tcache_count=128";

  /**
   * Milliseconds between revalidator rounds, for which {@link #awaitCounters} waits. The default is
   * 500; ovs-vswitchd.conf.db(5) allows 100.
   */
  private static final String COUNTS_OFTEN = "other_config:max-revalidator=100";

  private static final String SCHEMA = "vswitch.ovsschema";
  private static final List<Path> SCHEMA_DIRECTORIES =
      List.of(Path.of("/usr/share/openvswitch"), Path.of("/usr/local/share/openvswitch"));

  private final Shell shell;
  private final Path directory;
  private final String namespace;

  OvsDaemons(Shell shell, Path directory, String namespace) {
    this.shell = shell;
    this.directory = directory;
    this.namespace = namespace;
  }

  Path socket() {
    return RunFile.OVS.in(directory).resolve("db.sock");
  }

  RunningProcess startDatabase() {
    Path schema =
        SCHEMA_DIRECTORIES.stream()
            .map(each -> each.resolve(SCHEMA))
            .filter(Files::isRegularFile)
            .findFirst()
            .orElseThrow(
                () -> new TopologyException(SCHEMA + " is missing; install openvswitch-switch"));
    String database = RunFile.OVS.in(directory).resolve("conf.db").toString();
    shell.run("ovsdb-tool", "create", database, schema.toString());
    start(DATABASE, database, "--remote=punix:" + socket());
    vsctl("--no-wait", "init", "--", "set", "Open_vSwitch", ".", COUNTS_OFTEN);
    return process(DATABASE);
  }

  /** Starts ovs-vswitchd, which creates the bridges in the database. */
  RunningProcess startSwitch() {
    start(SWITCH, "unix:" + socket());
    RunningProcess started = process(SWITCH);
    ProcessPriority.raise(started);
    return started;
  }

  private void start(String program, String... arguments) {
    List<String> command = new ArrayList<>(Shell.in(namespace));
    command.addAll(Shell.URGENT);
    command.addAll(List.of("env", KEEPS_MEMORY, CACHES_HEADERS, program));
    command.addAll(List.of(arguments));
    command.addAll(
        List.of(
            "--pidfile",
            "--detach",
            "--no-chdir",
            "-vconsole:off",
            "-vsyslog:off",
            "--log-file=" + RunFile.LOGS.in(directory).resolve(program + ".log")));
    shell.run(command.toArray(String[]::new));
  }

  private RunningProcess process(String program) {
    Path file = RunFile.OVS.in(directory).resolve(program + ".pid");
    try {
      return RunningProcess.of(program, Long.parseLong(Files.readString(file).strip()));
    } catch (IOException | NumberFormatException e) {
      throw new TopologyException(
          program + " did not start; its log is in " + RunFile.LOGS.in(directory), e);
    }
  }

  /** Runs ovs-vsctl; without {@code --no-wait} it returns once the switch has done it. */
  String vsctl(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add("ovs-vsctl");
    command.add("--db=unix:" + socket());
    command.add("--timeout=30");
    command.addAll(List.of(arguments));
    return shell.run(command.toArray(String[]::new));
  }

  /** Applies the lines of an {@code ovs-ofctl bundle} file to a bridge. */
  void bundle(String bridge, String lines) {
    String target = "unix:" + RunFile.OVS.in(directory).resolve(bridge + ".mgmt");
    shell.feed(lines, "ovs-ofctl", "--timeout=30", "-O", "OpenFlow14", "bundle", target, "-");
  }

  /** Waits two revalidator rounds, since the current one may predate the last frame. */
  void awaitCounters() {
    for (int round = 0; round < 2; round++) {
      shell.run("ovs-appctl", "--timeout=60", "-t", SWITCH, "revalidator/wait");
    }
  }
}
