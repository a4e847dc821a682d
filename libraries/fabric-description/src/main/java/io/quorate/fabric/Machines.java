package io.quorate.fabric;

import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which machine runs which switches and hosts of a fabric. A client that none runs is outside the
 * fabric, behind an interface of its switch's machine.
 *
 * @param all in file order; empty if the fabric file names none
 * @param controlPort the TCP port of the connections between the machines
 * @param tunnelPort the UDP port of the tunnels
 */
public record Machines(List<Machine> all, int controlPort, int tunnelPort) {
  /** The default control port, and VXLAN's port (RFC 7348, section 5). */
  public static final Machines NONE = new Machines(List.of(), 7400, 4789);

  /** What a tunnel adds to a frame's payload: Ethernet, VXLAN, UDP and IPv4 headers. */
  public static final int TUNNEL_BYTES = 14 + 8 + 8 + 20;

  public Machines {
    all = List.copyOf(all);
  }

  /** Reads the machines of a fabric file; throws {@link BadFile} for any mistake in the file. */
  public static Machines parse(TextFile file) {
    return MachinesReader.read(YamlFile.parse(file), FabricFile.parse(file));
  }

  public List<String> names() {
    return all.stream().map(Machine::name).toList();
  }

  public Machine named(String name) {
    return all.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no machine is called " + name));
  }

  /** The machine of a switch or host; empty for a client outside the fabric. */
  public Optional<Machine> running(String node) {
    return all.stream().filter(each -> each.runs().contains(node)).findFirst();
  }

  /** The machines at a link's ends, that of {@link Link#a} first: one, or two different ones. */
  public List<Machine> of(Link link) {
    return Stream.of(link.a(), link.b())
        .map(this::running)
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  public boolean isTunnel(Link link) {
    List<Machine> ends = of(link);
    return ends.size() == 2 && !ends.getFirst().interfaces().containsKey(link.name());
  }
}
