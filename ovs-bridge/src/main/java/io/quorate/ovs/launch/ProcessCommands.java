package io.quorate.ovs.launch;

import io.quorate.base.json.JsonText;
import io.quorate.ovs.edge.OutsideEdge;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.Privileges;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LinkMode;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The command lines of a live fabric's own processes: this program again, in another role. */
public final class ProcessCommands {

  private ProcessCommands() {}

  /** {@code crowded} means that there are fewer processors than switches. */
  static List<String> switches(
      Deployment live, boolean crowded, List<String> switches, LaunchOptions options) {
    List<String> command = new ArrayList<>(Shell.URGENT);
    if (options.listen() != null) {
      command.addAll(OutsideEdge.passingNamespace());
    }
    command.addAll(Privileges.before(live.isShared(), options.listen() != null));
    long heapBytes = new MachineLimits(live, options.hosts()).heapBytes(switches);
    command.addAll(switchJvm(live, switches.size(), heapBytes, crowded));
    command.addAll(
        List.of(LiveMain.SWITCHES, live.runDirectory().toString(), withLimits(live, options)));
    command.addAll(switches);
    return command;
  }

  private static String withLimits(Deployment live, LaunchOptions options) {
    return JsonText.write(
        options.withLimits(new MachineLimits(live, options.hosts()).files(live.runDirectory())));
  }

  /** Starts a JVM that serves this many switches. */
  private static List<String> switchJvm(
      Deployment live, int switches, long heapBytes, boolean crowded) {
    String heap = "-Xmx" + (heapBytes >> 20) + "m";
    if (!crowded) {
      return JavaCommand.thorough(LiveMain.class, heap);
    }
    if (switches == 1) {
      return JavaCommand.prompt(LiveMain.class, heap); // After a fault it should soon be back.
    }
    return hasEmulatedLinks(live)
        ? JavaCommand.busy(LiveMain.class, heap)
        : JavaCommand.patient(LiveMain.class, heap);
  }

  /** Behind emulated links too few requests come through for C2 to pay. */
  private static boolean hasEmulatedLinks(Deployment live) {
    return live instanceof LiveFabric built && built.links() == LinkMode.EMULATED;
  }

  /**
   * The process of the service hosts' servers. Every reply waits for a majority of the built-in
   * ones, so they run like switches; a user's own server keeps the usual priority.
   */
  static List<String> servers(Deployment live, int hosts, LaunchOptions options) {
    Path runDirectory = live.runDirectory();
    String json = withLimits(live, options);
    int heapMiB = 128 * hosts;
    if (options.hosts().criu() != null || options.hosts().ownFiles().holdData()) {
      List<String> command = JavaCommand.encrypting(LiveMain.class, "-Xmx" + heapMiB + "m");
      command.addFirst("setsid");
      command.addAll(List.of(LiveMain.SERVERS, runDirectory.toString(), json));
      return command;
    }
    if (!options.hasBuiltInServers()) {
      return daemon(heapMiB, LiveMain.SERVERS, runDirectory, json);
    }
    List<String> command = new ArrayList<>(Shell.URGENT);
    String heap = "-Xmx" + heapMiB + "m";
    command.addAll(
        hasEmulatedLinks(live)
            ? JavaCommand.prompt(LiveMain.class, heap)
            : JavaCommand.patient(LiveMain.class, heap));
    command.addAll(List.of(LiveMain.SERVERS, runDirectory.toString(), json));
    return command;
  }

  /** The clients. With a lower priority than the fabric's, their own delays would be measured. */
  public static List<String> clients(Object... arguments) {
    List<String> command = new ArrayList<>(Shell.URGENT);
    command.addAll(role(1024, LiveMain.CLIENTS, arguments));
    return command;
  }

  /** A process in a session of its own, so that it outlives the terminal that started it. */
  public static List<String> daemon(int heapMiB, String role, Object... arguments) {
    List<String> command = role(heapMiB, role, arguments);
    command.addFirst("setsid");
    return command;
  }

  static List<String> role(int heapMiB, String role, Object... arguments) {
    String heap = "-Xmx" + heapMiB + "m";
    List<String> command =
        role.equals(LiveMain.CLIENTS)
            ? JavaCommand.prompt(LiveMain.class, heap)
            : JavaCommand.quick(LiveMain.class, heap);
    command.add(role);
    Stream.of(arguments).map(String::valueOf).forEach(command::add);
    return command;
  }
}
