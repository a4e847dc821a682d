package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.plan.FlowPlan;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Derives the names of namespaces, bridges and interfaces from the description and the run
 * directory. Interfaces are named like {@code S1-2} where the kernel's 15 characters allow.
 */
public final class LiveNames {

  public static final String HOST_INTERFACE = "eth0";

  private static final int INTERFACE_CHARS_MAX = 15;

  /** A dash and the digits of the highest port number must still fit. */
  private static final int BASE_CHARS_MAX = INTERFACE_CHARS_MAX - 6;

  private static final Pattern PLAIN = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]*");
  private static final List<String> RESERVED = List.of("lo", "all", "default", "ovs-netdev");

  private final Fabric fabric;
  private final String prefix;
  private final Set<String> taken = new LinkedHashSet<>(RESERVED);
  private final Map<String, String> bridges = new LinkedHashMap<>();
  private final Map<String, Map<Integer, String>> ports = new LinkedHashMap<>();
  private final List<String> bonded = new ArrayList<>();
  private final Map<String, String> processEnds = new LinkedHashMap<>();

  public LiveNames(Fabric fabric, Path runDirectory) {
    this.fabric = fabric;
    this.prefix = prefix(fabric.name(), runDirectory);
    int number = 0;
    for (Switch each : fabric.switches()) {
      number++;
      String base = each.name();
      if (base.length() > BASE_CHARS_MAX || !PLAIN.matcher(base).matches()) {
        base = "sw" + number;
      }
      bridges.put(each.name(), take(base, "sw" + number));
    }
    fabric.switches().forEach(this::namePorts);
    LinkPorts plugs = new LinkPorts(fabric);
    for (Host host : fabric.hosts()) {
      if (plugs.link(host.name(), 2) != null) {
        nameBond(host);
      }
    }
  }

  /** Named by the host's address, which stays while other hosts come and go. */
  private void nameBond(Host of) {
    String host = of.name();
    String bridge = take(String.format(Locale.ROOT, "bond%08x", (int) of.mac()), "bond");
    Map<Integer, String> names = new LinkedHashMap<>();
    for (int port = 1; port <= HostBonds.HOST_PORT; port++) {
      names.put(port, take(bridge + "-" + port, "p"));
    }
    bonded.add(host);
    bridges.put(host, bridge);
    ports.put(host, names);
  }

  /** Those with two links. Each has a {@link #bridge} with {@link #ports} for its bond. */
  List<String> bonded(List<Host> hosts) {
    return hosts.stream().map(Host::name).filter(bonded::contains).toList();
  }

  List<String> bondedHosts() {
    return bonded;
  }

  private void namePorts(Switch each) {
    String base = bridge(each.name());
    Map<Integer, String> names = new LinkedHashMap<>();
    for (Switch.Port port : each.ports()) {
      names.put(port.number(), take(base + "-" + port.number(), "p"));
    }
    if (fabric.hasPaxos()) {
      names.put(FlowPlan.PAXOS_PORT, take(base + "-" + FlowPlan.PAXOS_PORT, "p"));
      processEnds.put(each.name(), take(base + "-px", "x"));
    }
    ports.put(each.name(), names);
  }

  /** The name that is wanted, or another one if some interface has that. */
  private String take(String wanted, String otherwise) {
    String name = wanted;
    for (int i = 1; !taken.add(name); i++) {
      name = otherwise + "_" + i;
    }
    return name;
  }

  /** Includes a checksum of the run directory if that is not the default one. */
  static String prefix(String fabric, Path runDirectory) {
    Path usual = Path.of("/run/quorate").resolve(fabric);
    if (runDirectory.equals(usual) || runDirectory.equals(AgentFiles.ROOT.resolve(fabric))) {
      return Namespaces.PREFIX + fabric + "-";
    }
    CRC32C crc = new CRC32C();
    crc.update(runDirectory.toString().getBytes(StandardCharsets.UTF_8));
    return String.format(Locale.ROOT, "%s%s-%08x-", Namespaces.PREFIX, fabric, crc.getValue());
  }

  /** The namespace of all switches and of the processes that run their programs. */
  public String switchNamespace() {
    return prefix + "sw";
  }

  public String linkNamespace() {
    return prefix + "links";
  }

  public String hostNamespace(String host) {
    boolean clash = host.equals("sw") || host.equals("links");
    return prefix + host + (clash ? "-host" : "");
  }

  /** All namespaces, the switches' first. */
  public List<String> namespaces() {
    List<String> all = new ArrayList<>();
    all.add(switchNamespace());
    all.add(linkNamespace());
    fabric.hosts().forEach(each -> all.add(hostNamespace(each.name())));
    return all;
  }

  public String bridge(String switchName) {
    return known(bridges.get(switchName), switchName);
  }

  /** The interface of a described port or of {@link FlowPlan#PAXOS_PORT}. */
  public String port(String switchName, int number) {
    return known(
        known(ports.get(switchName), switchName).get(number), switchName + " port " + number);
  }

  /** OpenFlow port numbers of a switch and their interfaces, the Paxos port last. */
  public Map<Integer, String> ports(String switchName) {
    return Map.copyOf(known(ports.get(switchName), switchName));
  }

  public String processInterface(String switchName) {
    return known(processEnds.get(switchName), switchName);
  }

  private static <T> T known(@Nullable T name, String what) {
    if (name == null) {
      throw new IllegalArgumentException("the fabric has no " + what);
    }
    return name;
  }
}
