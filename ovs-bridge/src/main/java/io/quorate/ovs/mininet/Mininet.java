package io.quorate.ovs.mininet;

import io.quorate.fabric.plan.FlowPlan;
import io.quorate.ovs.topology.NetworkInterface;
import io.quorate.ovs.topology.PortNumbers;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Discovers the bridges, ports and hosts of a running Mininet. Each of its nodes has a process
 * named {@code mininet:NAME}: a switch's is named like its bridge, and a host's has a namespace of
 * its own.
 */
public final class Mininet {

  /** By the letters, then by the number behind them: h2 before h10. */
  static final Comparator<String> BY_NAME =
      Comparator.<String, String>comparing(name -> name.replaceFirst("[0-9]+$", ""))
          .thenComparingInt(String::length)
          .thenComparing(Comparator.naturalOrder());

  private static final Path PROC = Path.of("/proc");
  private static final Pattern INTERFACE = Pattern.compile("([^,]+),([0-9]+),(?:peer=(\\S+))?.*");
  private static final Pattern VIA = Pattern.compile(" via (\\S+)");
  private static final Pattern LOCAL = Pattern.compile("(?m)^local (\\S+)");
  private static final String MARK = "mininet:";

  /** A port of a bridge; {@code name} is that of its interface. */
  record Port(String switchName, int number, String name) {

    /** True if an attachment has added it. */
    boolean isOurs() {
      return number >= FlowPlan.PAXOS_PORT && name.startsWith(AttachedPorts.PREFIX);
    }
  }

  /** A link between two bridges. */
  record Trunk(Port a, Port b) {

    List<String> switches() {
      return List.of(a.switchName, b.switchName);
    }
  }

  /**
   * One interface of a node that has an IPv4 address.
   *
   * @param port null if the interface does not lead to a bridge
   * @param routes true if the node forwards packets, and is another node's gateway
   * @param hasOthers true if the node has further interfaces, of whatever kind
   */
  record FoundHost(
      String name,
      RunningProcess process,
      NetworkInterface end,
      @Nullable Port port,
      boolean routes,
      boolean hasOthers)
      implements RoleChoice.Placed {

    @Override
    public String switchName() {
      return port == null ? "" : port.switchName;
    }

    Path namespace() {
      return PROC.resolve(process.pid() + "/ns/net");
    }
  }

  private final Shell shell;
  private final Path namespace;
  private final Map<String, NetworkInterface> interfaces = new LinkedHashMap<>();
  private final List<String> switches;
  private final Map<String, Port> ports = new LinkedHashMap<>();

  /** By a port's name, the name of the other end of its veth pair or patch. */
  private final Map<String, String> peers = new LinkedHashMap<>();

  private final List<FoundHost> hosts = new ArrayList<>();
  private final Set<Port> hostPorts = new HashSet<>();

  /** {@code named} are bridges that count even if Mininet did not make them. */
  Mininet(OvsCommands ovs, Shell shell, Collection<String> named) {
    this.shell = shell;
    this.namespace = ovs.namespace();
    NetworkInterface.all(shell, namespace).forEach(each -> interfaces.put(each.name(), each));
    List<String> there = ovs.vsctl("list-br").lines().sorted(BY_NAME).toList();
    for (String each : named) {
      if (!there.contains(each)) {
        throw new TopologyException(
            "Open vSwitch has no bridge %s, only [%s]".formatted(each, String.join(", ", there)));
      }
    }
    Map<Long, String> nodes = hostProcesses();
    this.switches =
        there.stream().filter(each -> named.contains(each) || nodes.containsValue(each)).toList();
    if (switches.isEmpty()) {
      throw new TopologyException(
          "Open vSwitch has no bridge of a running Mininet; start one with --switch ovs");
    }
    readPorts(ovs);
    nodes.forEach(this::readHost);
    findRouters();
    hosts.sort(Comparator.comparing(FoundHost::name, BY_NAME));
  }

  private void readPorts(OvsCommands ovs) {
    Map<String, Integer> numbers = new LinkedHashMap<>();
    for (String row : ovs.rows("interface", "name,ofport,options")) {
      Matcher columns = INTERFACE.matcher(row);
      if (columns.matches()) {
        String name = columns.group(1);
        NetworkInterface end = interfaces.get(name);
        numbers.put(name, Integer.parseInt(columns.group(2)));
        peers.put(name, end == null ? String.valueOf(columns.group(3)) : end.peerName());
      }
    }
    for (String bridge : switches) {
      ovs.vsctl("list-ports", bridge)
          .lines()
          .filter(numbers::containsKey)
          .map(name -> new Port(bridge, numbers.getOrDefault(name, 0), name))
          .sorted(Comparator.comparingInt(Port::number))
          .forEach(port -> ports.put(port.name, port));
    }
  }

  /** The network namespace of the bridges' ports. */
  Path namespace() {
    return namespace;
  }

  List<String> switches() {
    return switches;
  }

  List<Port> ports(String switchName) {
    return ports.values().stream().filter(each -> each.switchName.equals(switchName)).toList();
  }

  /** The process's port gets the lowest free number from 100 on. */
  PortNumbers numbers(String switchName) {
    List<Integer> taken = ports(switchName).stream().map(Port::number).toList();
    int paxos = FlowPlan.PAXOS_PORT;
    while (taken.contains(paxos)) {
      paxos++;
    }
    return new PortNumbers(paxos);
  }

  /** The port's number in the fabric. */
  int planned(Port port) {
    return numbers(port.switchName).swapped(port.number);
  }

  /** Empty for a patch port, which exists only inside Open vSwitch. */
  Optional<NetworkInterface> end(Port port) {
    return Optional.ofNullable(interfaces.get(port.name));
  }

  boolean hasInterface(String name) {
    return interfaces.containsKey(name);
  }

  /** In the order of their names. */
  List<FoundHost> hosts() {
    return hosts;
  }

  Stream<FoundHost> interfacesOf(String host) {
    return hosts.stream().filter(each -> each.name.equals(host));
  }

  /** The node or interface that has an address, also in the switches' namespace, as a NAT is. */
  Optional<String> ownerOf(String address) {
    return hosts.stream()
        .filter(each -> each.end.ipv4().equals(address))
        .map(FoundHost::name)
        .findFirst()
        .or(() ->
            interfaces.values().stream()
                .filter(each -> each.ipv4().equals(address))
                .map(NetworkInterface::name)
                .findFirst());
  }

  /** How a host would send the packets of a {@link HostRoute#lookUp selector}. */
  Optional<HostRoute> route(FoundHost from, String selector) {
    return HostRoute.lookUp(shell, from.namespace(), selector);
  }

  /** True if a UDP server is bound to the address of just this interface. */
  boolean listensOn(FoundHost host, int port) {
    return shell
        .attemptIn(host.namespace(), "", "ss -Hlun")
        .output()
        .contains(" %s:%s ".formatted(host.end.ipv4(), port));
  }

  /** The veth pairs and patches that join two bridges. */
  List<Trunk> trunks() {
    List<Trunk> trunks = new ArrayList<>();
    for (Port port : ports.values()) {
      Port peer = ports.get(peers.get(port.name));
      if (peer != null && BY_NAME.compare(port.switchName, peer.switchName) < 0) {
        trunks.add(new Trunk(port, peer));
      }
    }
    return trunks;
  }

  /** The veth ports that lead to no host and no bridge; a relay may join two of them. */
  List<Port> looseEnds() {
    return ports.values().stream()
        .filter(each -> !hostPorts.contains(each) && !ports.containsKey(peers.get(each.name)))
        .filter(each -> !each.isOurs())
        .filter(each -> end(each).filter(NetworkInterface::hasPeer).isPresent())
        .toList();
  }

  // ---------------------------------------------------------------- hosts

  /** Skips the hosts of other Mininets, whose parents run in another namespace. */
  private void readHost(long pid, String name) {
    Path own = PROC.resolve(pid + "/ns/net");
    RunningProcess process = RunningProcess.of(name, pid);
    if (isSame(own, namespace) || !isSame(parentNamespace(pid), namespace) || !process.isAlive()) {
      return;
    }
    List<NetworkInterface> all = NetworkInterface.all(shell, own);
    all.forEach(end -> portOf(end).ifPresent(hostPorts::add));
    List<NetworkInterface> ends =
        all.stream().filter(end -> end.hasPeer() && !end.ipv4().isEmpty()).toList();
    long usable =
        all.stream()
            .filter(each -> !each.name().equals("lo") && (each.running() || !each.ipv4().isEmpty()))
            .count();
    for (NetworkInterface end : ends) {
      hosts.add(new FoundHost(name, process, end, portOf(end).orElse(null), false, usable > 1));
    }
  }

  /** Forwarding alone makes no router, because each namespace inherits it where Docker runs. */
  private void findRouters() {
    if (hosts.stream().noneMatch(FoundHost::hasOthers)) {
      return;
    }
    Map<Path, String> tables = new LinkedHashMap<>();
    for (FoundHost each : hosts) {
      tables.computeIfAbsent(
          each.namespace(), at -> shell.attemptIn(at, "", "ip -4 route show table all").output());
    }
    List<String> gateways = addresses(VIA, String.join("\n", tables.values()));
    hosts.replaceAll(each -> {
      boolean routes =
          each.hasOthers
              && addresses(LOCAL, tables.getOrDefault(each.namespace(), "")).stream()
                  .anyMatch(gateways::contains)
              && shell
                  .attemptIn(each.namespace(), "", "cat /proc/sys/net/ipv4/ip_forward")
                  .output()
                  .contains("1");
      return new FoundHost(each.name, each.process, each.end, each.port, routes, each.hasOthers);
    });
  }

  private static List<String> addresses(Pattern word, String routes) {
    return word.matcher(routes).results().map(each -> each.group(1)).toList();
  }

  private Optional<Port> portOf(NetworkInterface end) {
    return interfaces.values().stream()
        .filter(each -> end.peerIndex() == each.index() && each.peerIndex() == end.index())
        .flatMap(each -> Optional.ofNullable(ports.get(each.name())).stream())
        .findFirst();
  }

  /** The processes that call themselves a host or a switch of Mininet's, with their names. */
  public static Map<Long, String> hostProcesses() {
    Map<Long, String> names = new TreeMap<>();
    for (long pid : RunningProcess.pids()) {
      for (String word : RunningProcess.read(pid, "cmdline").split("\0", -1)) {
        if (word.startsWith(MARK)) {
          // What is read is bytes, one a character.
          byte[] name = word.substring(MARK.length()).getBytes(StandardCharsets.ISO_8859_1);
          names.put(pid, new String(name, StandardCharsets.UTF_8));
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

  /** True if a host has a server that {@code quorate preload} has started for this port. */
  public static boolean hasPreloadedServer(int port) {
    return hostProcesses().keySet().stream()
        .flatMap(pid -> RunningProcess.in(PROC.resolve(pid + "/ns/net")).stream())
        .map(each -> List.of(RunningProcess.read(each.pid(), "environ").split("\0", -1)))
        .filter(variables -> variables.contains("SERVICE_PORT=" + port))
        .flatMap(List::stream)
        .anyMatch(each -> each.startsWith("LD_PRELOAD=") && each.contains("libquorate-"));
  }
}
