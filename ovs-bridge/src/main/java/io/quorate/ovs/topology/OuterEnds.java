package io.quorate.ovs.topology;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.fabric.Machine;
import io.quorate.fabric.machines.Part;
import io.quorate.fabric.packet.MacAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The interfaces of links that leave this machine. Each is created from the machine's own network
 * namespace inside one of the fabric's. So it uses the machine's routes and interfaces without
 * changing them, and goes with that namespace.
 */
public final class OuterEnds {
  /** Older kernels refuse a name such as eth0 if the creating namespace has it. */
  private static final String DRAFT = "q-draft";

  /** The kernel removes the interfaces of a deleted namespace a little later. */
  private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(10);

  private final Fabric fabric;
  private final Part part;
  private final Shell shell;

  public OuterEnds(Fabric fabric, Part part, Shell shell) {
    this.fabric = fabric;
    this.part = part;
    this.shell = shell;
  }

  /** What is wrong with the interfaces that the fabric file names, one line each. */
  public List<String> obstacles() {
    return part.links(fabric).stream()
        .map(this::obstacle)
        .filter(each -> !each.isEmpty())
        .distinct()
        .toList();
  }

  /**
   * The kernel's numbers of those interfaces, as far as they exist. When one is deleted, the link's
   * interface goes with it.
   */
  public Map<String, Integer> indexes() {
    Map<String, Integer> indexes = new TreeMap<>();
    if (!part.machine().interfaces().isEmpty()) {
      machinesOwn().forEach(each -> indexes.put(each.name(), each.index()));
      indexes.keySet().retainAll(part.machine().interfaces().values());
    }
    return indexes;
  }

  private List<NetworkInterface> machinesOwn() {
    return NetworkInterface.all(shell, Path.of("/proc/self/ns/net"));
  }

  /** The machine's interface that the fabric file names for a link, if there is one. */
  private Optional<NetworkInterface> below(Link link) {
    return Optional.ofNullable(part.machine().interfaces().get(link.name()))
        .flatMap(
            name -> machinesOwn().stream().filter(each -> each.name().equals(name)).findFirst());
  }

  /** A line for each LAN whose computers may send longer frames than the fabric takes. */
  public List<String> warnings() {
    int mostBytes = Part.mtuBytesMax(fabric);
    return part.links(fabric).stream()
        .filter(link -> outsideClient(link).isPresent())
        .flatMap(link -> below(link).stream())
        .filter(lan -> lan.mtuBytes() > mostBytes)
        .map(lan ->
            "%s has an MTU of %s, but longer packets than %s bytes are lost; give the clients' route to the service that MTU"
                .formatted(lan.name(), lan.mtuBytes(), mostBytes))
        .distinct()
        .toList();
  }

  private String obstacle(Link link) {
    String name = part.machine().interfaces().get(link.name());
    if (name == null) {
      return "";
    }
    NetworkInterface found = below(link).orElse(null);
    if (found == null) {
      return "%s has no interface %s; `ip link` lists them".formatted(part.name(), name);
    }
    if (found.mtuBytes() < fabric.mtuBytes()) {
      return "%s of %s has an MTU of %s; raise it to the fabric's %s"
          .formatted(name, part.name(), found.mtuBytes(), fabric.mtuBytes());
    }
    if (outsideClient(link).isEmpty() && !found.ipv4().isEmpty()) {
      return "%s of %s has an address, but %s would take all its frames; use an unused interface, or a tunnel"
          .formatted(name, part.name(), link.name());
    }
    return "";
  }

  /** Creates the link's interface, which is down. */
  void create(Link link, String namespace, String name) {
    String obstacle = obstacle(link);
    if (!obstacle.isEmpty()) {
      throw new TopologyException(obstacle);
    }
    String lower = part.machine().interfaces().get(link.name());
    if (lower != null && outsideClient(link).isEmpty()) {
      // An interface without an address is down after a boot.
      shell.run("ip", "link", "set", "dev", lower, "up");
    }
    int mtuBytes =
        Math.min(
            part.mtuBytes(fabric, link),
            below(link).map(NetworkInterface::mtuBytes).orElse(Integer.MAX_VALUE));
    String[] command =
        "ip link add name %s netns %s mtu %s %s"
            .formatted(DRAFT, namespace, mtuBytes, kind(link))
            .split(" ", -1);
    if (!Wait.atMost(RELEASE_TIMEOUT, () -> shell.attempt("", command).exit() == 0)) {
      shell.run(command);
    }
    shell.run("ip", "-n", namespace, "link", "set", DRAFT, "name", name, "promisc", "on");
  }

  /** See ip-link(8). A macvlan in source mode gets copies of one sender's frames. */
  private String kind(Link link) {
    Machine own = part.machine();
    String lower = own.interfaces().get(link.name());
    if (lower != null) {
      return "link %s type macvlan mode %s"
          .formatted(
              lower,
              outsideClient(link)
                  .map(host -> "source macaddr add " + MacAddress.format(host.mac()))
                  .orElse("passthru"));
    }
    List<Machine> ends = part.machines().of(link);
    Machine other = ends.getFirst().equals(own) ? ends.getLast() : ends.getFirst();
    return "type vxlan id %s local %s remote %s dstport %s nolearning"
        .formatted(
            fabric.links().indexOf(link) + 1,
            own.address(),
            other.address(),
            part.machines().tunnelPort());
  }

  private Optional<Host> outsideClient(Link link) {
    return Stream.of(link.a(), link.b())
        .filter(end -> part.machines().running(end).isEmpty())
        .map(fabric::host)
        .findFirst();
  }
}
