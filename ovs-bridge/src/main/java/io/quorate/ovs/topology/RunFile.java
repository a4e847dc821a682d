package io.quorate.ovs.topology;

import io.quorate.base.disk.AtomicFile;
import io.quorate.fabric.ClassCopies;
import io.quorate.trunk.socket.SocketFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** The entries of a run directory. Teardown refuses a directory that holds anything else. */
public enum RunFile {
  /** What has been built, for teardown. */
  STATE("state.json"),

  /** The fabric as it was understood, with every default written out. */
  DESCRIPTION("fabric.yaml"),

  /** The fabric file as its author wrote it. */
  AS_WRITTEN("fabric-as-written.yaml"),

  /** Control socket of the link process. */
  LINK_SOCKET("links.sock"),

  /** OVS_RUNDIR and OVS_DBDIR. */
  CLASSES(ClassCopies.FOLDER),
  FAILURE("failure"),
  OVS("ovs"),

  LOGS("logs"),

  /** Persistent state of the switch processes. */
  SWITCHES("switches"),

  /** Active faults, one file per switch. */
  PROCESS_FAULTS("strains"),

  /** Group membership after a change. */
  PARTICIPANTS("participants.json"),

  /** The controller's socket, and what its apps store. */
  CONTROLLER("controller"),

  /** A changed description while the controller loads it. */
  CANDIDATE("fabric-candidate.yaml"),

  INPUTS("inputs"),

  HOSTS("hosts"),
  /** An empty file that is there while no run will check the packets of a user's servers. */
  UNTAPPED("untapped"),
  /** The socket of the servers' process, and states while they are saved or loaded. */
  SERVERS("servers"),
  /** The scripts of the DHCP clients. */
  DHCP("dhcp"),

  /** An empty file that marks a {@link NamespaceGroup}. */
  NAMESPACE_GROUP("namespace-group"),

  /** See {@link AgentFiles}. */
  AGENT("agent"),
  /** What only root may read, and what the servers need at each start. */
  KEPT("kept"),
  /** A link to the {@code DataFolder}, if the fabric has one. */
  DATA("data"),
  /** See {@code WatchdogProcess}. */
  WATCHDOG("watchdog.pid"),
  /** The sizes that the logs of a fabric in memory were given at its start. */
  LIMITS("limits.json"),
  LAUNCH_OPTIONS("crew.json");

  private final String fileName;

  RunFile(String fileName) {
    this.fileName = fileName;
  }

  public Path in(Path runDirectory) {
    // A machine has these files in its agent's folder, where all releases have stored them.
    boolean isWithAgent = this == KEPT && Files.isDirectory(AGENT.in(runDirectory));
    return (isWithAgent ? AGENT.in(runDirectory) : runDirectory).resolve(fileName);
  }

  /** True for the entries above and their temporary files. */
  static boolean isOurs(String name) {
    String whole =
        name.endsWith(AtomicFile.NEXT)
            ? name.substring(0, name.lastIndexOf(AtomicFile.NEXT))
            : name;
    return SocketFile.isLeftover(name)
        || Arrays.stream(values()).anyMatch(each -> each.fileName.equals(whole));
  }
}
