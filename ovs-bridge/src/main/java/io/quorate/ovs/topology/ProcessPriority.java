package io.quorate.ovs.topology;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Raises the priority of latency-critical processes. With sched_autogroup (sched(7)) a nice value
 * counts only within a session, so each gets its own session with the same value.
 */
public final class ProcessPriority {

  private static final String NICE = "-15";

  /** Command prefix that does so. */
  public static final List<String> PREFIX =
      List.of(
          "setsid",
          "--wait", // setsid(1) forks if it leads a process group, and would return at once.
          "nice",
          "-n",
          NICE,
          "sh",
          "-c",
          "{ echo " + NICE + " > /proc/self/autogroup; } 2> /dev/null; exec \"$@\"",
          "sh");

  private ProcessPriority() {}

  /** For a daemon, which creates a new session when it detaches. */
  static void raise(RunningProcess process) {
    Path session = Path.of("/proc", Long.toString(process.pid()), "autogroup");
    try {
      if (Files.exists(session)) {
        Files.writeString(session, NICE);
      }
    } catch (IOException e) {
      // It has ended, or this kernel does not let us; then it waits as others do.
    }
  }
}
