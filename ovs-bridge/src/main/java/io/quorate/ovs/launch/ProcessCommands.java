package io.quorate.ovs.launch;

import io.quorate.base.json.JsonText;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.switchprocess.Privileges;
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
      Path runDirectory,
      boolean shared,
      boolean crowded,
      List<String> switches,
      LaunchOptions options) {
    List<String> command = new ArrayList<>(Shell.URGENT);
    command.addAll(Privileges.before(shared));
    command.addAll(switchJvm(LiveMain.class, switches.size(), crowded));
    command.addAll(List.of(LiveMain.SWITCHES, runDirectory.toString(), JsonText.write(options)));
    command.addAll(switches);
    return command;
  }

  /** Starts a JVM like one that serves this many switches. */
  public static List<String> switchJvm(Class<?> main, int switches, boolean crowded) {
    // A checkpoint of a full window of packets is some 100 MB, and there thrice.
    String heap = "-Xmx" + switches + "g";
    if (!crowded) {
      return JavaCommand.thorough(main, heap);
    }
    return switches > 1 ? JavaCommand.patient(main, heap) : JavaCommand.quick(main, heap);
  }

  /**
   * The process of the service hosts' servers. Every reply waits for a majority of the built-in
   * ones, so they run like switches; a user's own server keeps the usual priority.
   */
  static List<String> servers(Path runDirectory, int hosts, LaunchOptions options) {
    int heapMiB = 128 * hosts;
    if (!options.hasBuiltInServers()) {
      return daemon(heapMiB, LiveMain.SERVERS, runDirectory, JsonText.write(options));
    }
    List<String> command = new ArrayList<>(Shell.URGENT);
    command.addAll(JavaCommand.patient(LiveMain.class, "-Xmx" + heapMiB + "m"));
    command.addAll(List.of(LiveMain.SERVERS, runDirectory.toString(), JsonText.write(options)));
    return command;
  }

  /** A process in a session of its own, so that it outlives the terminal that started it. */
  public static List<String> daemon(int heapMiB, String role, Object... arguments) {
    List<String> command = role(heapMiB, role, arguments);
    command.addFirst("setsid");
    return command;
  }

  static List<String> role(int heapMiB, String role, Object... arguments) {
    List<String> command = JavaCommand.quick(LiveMain.class, "-Xmx" + heapMiB + "m");
    command.add(role);
    Stream.of(arguments).map(String::valueOf).forEach(command::add);
    return command;
  }
}
