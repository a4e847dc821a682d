package io.quorate.ovs.topology;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Named network namespaces. Ours carry their run directory in the alias of their loopback
 * interface, which identifies them without a state file.
 */
final class Namespaces {

  static final String PREFIX = "q-";

  private static final Path DIRECTORY = Path.of("/run/netns");
  private static final String ALIAS = "quorate ";

  private Namespaces() {}

  static Path path(String namespace) {
    return DIRECTORY.resolve(namespace);
  }

  static boolean exists(String namespace) {
    return Files.exists(path(namespace));
  }

  static List<String> all() {
    if (!Files.isDirectory(DIRECTORY)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.map(each -> each.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Throws if one of them exists. */
  static void refuseTaken(Shell shell, List<String> names) {
    for (String each : names) {
      if (exists(each)) {
        String owner = owner(shell, each);
        throw new TopologyException(
            "network namespace %s already exists, %s"
                .formatted(
                    each,
                    owner.isEmpty()
                        ? "but it was not created by Quorate; remove it with ip netns del if it is"
                            + " not needed"
                        : "left by " + owner + "; stop it with quorate live down"));
      }
    }
  }

  /** Creates them; each is marked as the fabric's before anything else is done to it. */
  static void create(Shell shell, Path owner, List<String> names) {
    assert shell.builder(List.of("sh")).environment().containsValue(owner.toString());
    List<Shell.Script> scripts = new ArrayList<>();
    for (String name : names) {
      String parent = scripts.isEmpty() ? "" : "nsenter --net=" + path(names.getFirst()) + " ";
      scripts.add(creation(parent, name));
    }
    // The first on a machine makes the directory a mount point of its own, which only one may do.
    shell.runTogether(scripts.subList(0, 1));
    shell.runTogether(scripts.subList(1, scripts.size()));
  }

  /**
   * A namespace that is created from within one of ours gets a small table of UDP sockets of its
   * own (Linux 6.2). Otherwise each look at a service host would walk the table of the whole
   * machine.
   */
  private static Shell.Script creation(String fromParent, String name) {
    return Shell.Script.of(
        List.of(
            fromParent + "ip netns add " + name,
            "ip -n " + name + " link set lo alias \"" + ALIAS + "$" + Shell.MARK + "\" up",
            "nsenter --net="
                + path(name)
                + " sh -c '(echo 128 >/proc/sys/net/ipv4/udp_child_hash_entries) 2>/dev/null;"
                // Drop incomplete IP packets after 2 seconds instead of 30. Otherwise the fragments
                // of lost packets would fill the kernel's reassembly memory.
                + " (echo 2 >/proc/sys/net/ipv4/ipfrag_time) 2>/dev/null;"
                + " cd /proc/sys/net/ipv6/conf 2>/dev/null || exit 0;"
                + " echo 1 >all/disable_ipv6; echo 1 >default/disable_ipv6'"));
  }

  /** The run directory that owns a namespace; empty if it is not ours. */
  static String owner(Shell shell, String name) {
    return owners(shell, List.of(name)).getOrDefault(name, "");
  }

  private static Map<String, String> owners(Shell shell, List<String> names) {
    StringBuilder script = new StringBuilder();
    for (String each : names) {
      script.append("echo '").append(each).append("'; ip -n '").append(each);
      script.append("' link show lo 2>/dev/null\n");
    }
    Map<String, String> owners = new HashMap<>();
    String name = "";
    for (String line : shell.attempt(script.toString(), "sh", "-s").output().split("\n", -1)) {
      String said = line.strip();
      if (said.startsWith("alias " + ALIAS)) {
        owners.put(name, said.substring(("alias " + ALIAS).length()));
      } else if (names.contains(line)) {
        name = line;
      }
    }
    return owners;
  }

  static List<String> ownedBy(Shell shell, Path directory) {
    List<String> ours = all().stream().filter(each -> each.startsWith(PREFIX)).toList();
    Map<String, String> owners = owners(shell, ours);
    return ours.stream().filter(each -> directory.toString().equals(owners.get(each))).toList();
  }

  static void delete(Shell shell, String name) {
    if (exists(name)) {
      Shell.Outcome outcome = shell.attempt("", "ip", "netns", "del", name);
      if (outcome.exit() != 0 && exists(name)) {
        throw new TopologyException("ip netns del " + name + ": " + outcome.output().strip());
      }
    }
  }

  /** Kernel numbers of the namespaces that exist, as /proc/PID/ns/net shows them. */
  static Set<Long> numbers(List<String> names) {
    Set<Long> numbers = new TreeSet<>();
    for (String name : names) {
      try {
        numbers.add(((Number) Files.getAttribute(path(name), "unix:ino")).longValue());
      } catch (NoSuchFileException e) {
        // It is gone already.
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return numbers;
  }
}
