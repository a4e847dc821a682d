package io.quorate.ovs.topology;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Discovers the bridges, ports and hosts of a running Mininet. A host is a process named {@code
 * mininet:NAME} whose namespace holds the peer of a bridge port.
 */
public final class Mininet {

  private static final Path PROC = Path.of("/proc");
  private static final Pattern DIGITS = Pattern.compile("[0-9]+");
  private static final Pattern COMMA = Pattern.compile(",");
  private static final String MARK = "mininet:";

  record FoundHost(
      String name, RunningProcess process, NetworkInterface end, String switchName, int port) {}

  private final OvsCommands ovs;
  private final Shell shell;
  private final Path namespace;
  private final Map<String, NetworkInterface> interfaces = new LinkedHashMap<>();
  private final Map<String, Map<String, Integer>> bridges = new LinkedHashMap<>();
  private final Map<String, FoundHost> hosts = new TreeMap<>(Mininet::compare);

  Mininet(OvsCommands ovs, Shell shell, List<String> switches) {
    this.ovs = ovs;
    this.shell = shell;
    this.namespace = ovs.namespace();
    NetworkInterface.all(shell, namespace).forEach(each -> interfaces.put(each.name(), each));
    List<String> there = ovs.vsctl("list-br").lines().toList();
    for (String each : switches) {
      if (!there.contains(each)) {
        throw new TopologyException(
            "Open vSwitch has no bridge %s, only [%s]".formatted(each, String.join(", ", there)));
      }
    }
    Map<String, Integer> numbers = portNumbers();
    for (String each : switches) {
      Map<String, Integer> ports = new LinkedHashMap<>();
      ovs.vsctl("list-ports", each)
          .lines()
          .filter(numbers::containsKey)
          .forEach(port -> ports.put(port, numbers.get(port)));
      bridges.put(each, ports);
    }
    hostProcesses().forEach(this::consider);
  }

  private Map<String, Integer> portNumbers() {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    ovs.vsctl("--format=csv", "--no-headings", "--columns=name,ofport", "list", "interface")
        .lines()
        .map(each -> COMMA.split(each, -1))
        .filter(each -> each.length == 2 && DIGITS.matcher(each[1]).matches())
        .forEach(each -> numbers.put(each[0].replace("\"", ""), Integer.parseInt(each[1])));
    return numbers;
  }

  /** Interfaces of a bridge that are ports, and their OpenFlow numbers. */
  Map<String, Integer> ports(String switchName) {
    return bridges.getOrDefault(switchName, Map.of());
  }

  /** The interface behind a bridge's OpenFlow port. */
  NetworkInterface port(String switchName, int number) {
    return ports(switchName).entrySet().stream()
        .filter(each -> each.getValue() == number)
        .map(each -> Objects.requireNonNull(interfaces.get(each.getKey())))
        .findFirst()
        .orElseThrow();
  }

  boolean hasInterface(String name) {
    return interfaces.containsKey(name);
  }

  /** Hosts behind the bridges, by name; h2 before h10. */
  List<FoundHost> hosts() {
    return List.copyOf(hosts.values());
  }

  /** A port that leads from one bridge to another. */
  record Trunk(String from, int port, String to, int mtuBytes) {}

  /** Every direct way between two of the bridges, in both directions. */
  List<Trunk> trunks() {
    List<Trunk> trunks = new ArrayList<>();
    for (Map.Entry<String, Map<String, Integer>> from : bridges.entrySet()) {
      from.getValue()
          .forEach(
              (name, number) -> {
                NetworkInterface end = interfaces.get(name);
                String to = end == null ? "" : bridgeOf(end.peerName());
                if (end != null && !to.isEmpty() && !to.equals(from.getKey())) {
                  trunks.add(new Trunk(from.getKey(), number, to, end.mtuBytes()));
                }
              });
    }
    return trunks;
  }

  private String bridgeOf(String port) {
    return bridges.entrySet().stream()
        .filter(each -> each.getValue().containsKey(port))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  // ---------------------------------------------------------------- hosts

  /** Skips the hosts of other Mininets, whose parents run in another namespace. */
  private void consider(long pid, String name) {
    Path own = PROC.resolve(pid + "/ns/net");
    if (isSame(own, namespace) || !isSame(parentNamespace(pid), namespace)) {
      return;
    }
    for (NetworkInterface end : NetworkInterface.all(shell, own)) {
      interfaces.values().stream()
          .filter(
              port ->
                  end.peerIndex() > 0
                      && end.peerIndex() == port.index()
                      && port.peerIndex() == end.index())
          .filter(port -> !bridgeOf(port.name()).isEmpty())
          .findFirst()
          .ifPresent(port -> add(name, pid, end, port));
    }
  }

  private void add(String name, long pid, NetworkInterface end, NetworkInterface port) {
    String bridge = bridgeOf(port.name());
    int number = ports(bridge).getOrDefault(port.name(), 0);
    RunningProcess process = RunningProcess.of(name, pid);
    if (process.isAlive()) {
      hosts.putIfAbsent(name, new FoundHost(name, process, end, bridge, number));
    }
  }

  /** The processes that call themselves a host or a switch of Mininet's, with their names. */
  public static Map<Long, String> hostProcesses() {
    Map<Long, String> names = new TreeMap<>();
    for (long pid : RunningProcess.pids()) {
      for (String word : RunningProcess.read(pid, "cmdline").split("\0", -1)) {
        if (word.startsWith(MARK)) {
          names.put(pid, word.substring(MARK.length()));
        }
      }
    }
    return names;
  }

  private static Path parentNamespace(long pid) {
    long parent =
        ProcessHandle.of(pid).flatMap(ProcessHandle::parent).map(each -> each.pid()).orElse(0L);
    return PROC.resolve(parent + "/ns/net");
  }

  private static boolean isSame(Path one, Path other) {
    try {
      return Files.isSameFile(one, other);
    } catch (IOException e) {
      return false; // It has ended meanwhile.
    }
  }

  /** By the letters, then by the number behind them. */
  private static int compare(String one, String other) {
    String letters = one.replaceFirst("[0-9]+$", "");
    String otherLetters = other.replaceFirst("[0-9]+$", "");
    if (!letters.equals(otherLetters) || one.length() == other.length()) {
      return one.compareTo(other);
    }
    return Integer.compare(one.length(), other.length());
  }
}
