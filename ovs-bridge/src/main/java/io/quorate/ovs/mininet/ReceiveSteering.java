package io.quorate.ovs.mininet;

import io.quorate.base.text.ShellWord;
import io.quorate.ovs.topology.Shell;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has one processor receive all frames of an interface, by Linux's receive packet steering (RPS;
 * see Documentation/networking/scaling.rst). Otherwise a veth queues each frame on the processor
 * that has sent it, and two such queues keep no common order.
 */
final class ReceiveSteering {

  private ReceiveSteering() {}

  /**
   * Returns false if the kernel has no RPS, or does not let us set it.
   *
   * @param undo gets a script that restores the former settings, before they change
   */
  static boolean pin(
      Shell shell, Path namespace, String device, int processor, Consumer<String> undo) {
    Shell.Outcome found =
        shell.attemptIn(namespace, inQueuesOf(device, "grep -H . rx-*/rps_*"), "sh -s");
    if (found.exit() != 0) {
      return false;
    }
    undo.accept(
        inQueuesOf(
            device,
            found
                .output()
                .lines()
                .map(each -> each.replaceFirst("(.*):(.*)", "echo $2 >$1"))
                .collect(Collectors.joining("\n"))));
    // A flow table would move each flow to the processor of its reader.
    String change =
        "for each in rx-*; do echo 0 >$each/rps_flow_cnt; echo %s >$each/rps_cpus; done"
            .formatted(mask(processor));
    return shell.attemptIn(namespace, inQueuesOf(device, change), "sh -s").exit() == 0;
  }

  /** In hexadecimal words of 32 bits, the highest first. */
  static String mask(int processor) {
    return Integer.toHexString(1 << (processor % Integer.SIZE))
        + ",00000000".repeat(processor / Integer.SIZE);
  }

  /** A sysfs shows the namespace that has mounted it, and Mininet's hosts mount none. */
  private static String inQueuesOf(String device, String commands) {
    return """
    unshare --mount sh -e -s <<'END'
    mount -t sysfs sysfs /tmp
    cd /tmp/class/net/%s/queues
    %s
    END
    """
        .formatted(ShellWord.of(device), commands);
  }
}
