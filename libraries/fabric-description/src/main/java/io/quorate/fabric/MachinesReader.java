package io.quorate.fabric;

import io.quorate.base.file.AddressWords;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import io.quorate.fabric.packet.Ipv4Address;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code machines} and {@code underlay} of a fabric file, and checks them against the rest.
 */
final class MachinesReader {
  static final String KEY = "machines";
  static final String UNDERLAY = "underlay";

  /** One answer of a control socket must hold what each machine says of all others. */
  private static final int MACHINES_MAX = 32;

  /**
   * The keys of a machine.
   *
   * <dl>
   *   <dt>{@code name}
   *   <dd>Its name in messages, and that of its directory of keys. Required.
   *   <dt>{@code address}
   *   <dd>An IPv4 address on one of its interfaces. Required.
   *   <dt>{@code runs}
   *   <dd>Its switches, and clients whose switch is elsewhere. Other hosts run where their switch
   *       does. Required.
   *   <dt>{@code interfaces}
   *   <dd>By link or client, the machine's own interface or bridge that leads there. Default:
   *       tunnels.
   * </dl>
   */
  private static final List<String> MACHINE_KEYS = List.of("name", "address", "runs", "interfaces");

  /**
   * The keys of the underlay. Each fabric on a machine needs its own ports.
   *
   * <dl>
   *   <dt>{@code control-port}
   *   <dd>The TCP port of the connections between the machines. Default: 7400.
   *   <dt>{@code tunnel-port}
   *   <dd>The UDP port of the VXLAN tunnels. Default: 4789.
   * </dl>
   */
  private static final List<String> UNDERLAY_KEYS = List.of("control-port", "tunnel-port");

  private static final Pattern NAME = Pattern.compile("[A-Za-z][\\w.-]{0,62}");
  private static final Pattern INTERFACE = Pattern.compile("\\w[\\w.-]{0,14}");

  private final Fabric fabric;
  private final Map<String, Fields> drafts = new LinkedHashMap<>();

  /** The machine of each switch and host. */
  private final Map<String, String> places = new LinkedHashMap<>();

  private MachinesReader(Fabric fabric) {
    this.fabric = fabric;
  }

  /** {@code root} is the file that {@code fabric} was read from. */
  static Machines read(Entry root, Fabric fabric) {
    Entry list = section(root, KEY);
    Entry underlay = section(root, UNDERLAY);
    if (list == null) {
      if (underlay != null) {
        throw underlay.bad("the fabric has no \"machines\"", "add them, or remove \"underlay\"");
      }
      return Machines.NONE;
    }
    if (!fabric.hasPaxos() || fabric.pipeline() != null || fabric.sampling() != null) {
      throw list.bad(
          "only a Paxos fabric without ordinary hosts, \"pipeline\" and \"sampling\" can span"
              + " machines",
          "remove those, or \"machines\"");
    }
    Fields ports =
        (underlay == null ? root.emptyTable() : underlay).fields("the underlay", UNDERLAY_KEYS);
    MachinesReader reader = new MachinesReader(fabric);
    Machines machines =
        new Machines(
            reader.machines(list),
            port(ports.get("control-port"), Machines.NONE.controlPort()),
            port(ports.get("tunnel-port"), Machines.NONE.tunnelPort()));
    machines.all().forEach(each -> reader.requireBothEnds(machines, each));
    return machines;
  }

  private static @Nullable Entry section(Entry root, String key) {
    return root.table("a fabric").values().stream()
        .filter(each -> each.key().word("a key").equals(key))
        .map(Entry.Keyed::value)
        .findFirst()
        .orElse(null);
  }

  private static int port(@Nullable Entry given, int otherwise) {
    return given == null ? otherwise : (int) Units.count(given, "ports", 1, 65_535);
  }

  private List<Machine> machines(Entry list) {
    List<Entry> entries =
        list.list("a list of machines, like [{name: m1, address: 192.0.2.1, runs: [S1]}]");
    if (entries.size() > MACHINES_MAX) {
      throw list.bad("found " + entries.size() + " machines", "write at most " + MACHINES_MAX);
    }
    entries.forEach(this::declare);
    for (Switch each : fabric.switches()) {
      if (!places.containsKey(each.name())) {
        throw list.bad("no machine runs " + each.name(), "add it to the \"runs\" of one");
      }
    }
    List<Machine> all = new ArrayList<>();
    drafts.forEach((name, fields) -> all.add(machine(name, fields, all)));
    return all;
  }

  private void declare(Entry entry) {
    Fields fields = entry.fields("a machine", MACHINE_KEYS);
    Entry given = fields.need("name", "name: m1");
    String name = given.text("a name");
    if (!NAME.matcher(name).matches()) {
      throw given.bad(
          Entry.quoted(name) + " is not a valid name",
          "begin with a letter, and use at most 63 letters, digits and _ . -");
    }
    if (drafts.putIfAbsent(name, fields) != null) {
      throw given.bad("two machines are called " + name, "rename one");
    }
    Entry runs = fields.need("runs", "runs: [S1]");
    List<Entry> nodes = runs.oneOrMore("switches and clients, like [S1, c1]");
    if (nodes.isEmpty()) {
      throw runs.bad(name + " runs nothing", "name a switch or a client");
    }
    nodes.forEach(each -> place(each, name));
  }

  private void place(Entry entry, String machine) {
    String node = entry.text("a switch or client");
    List<String> known =
        Stream.concat(
                fabric.switches().stream().map(Switch::name),
                fabric.hosts().stream().map(Host::name))
            .toList();
    if (!known.contains(node)) {
      throw entry.bad(
          "no switch or host is called " + Entry.quoted(node),
          Nearest.advice(node, known, "there are"));
    }
    String earlier = places.putIfAbsent(node, machine);
    if (earlier != null) {
      throw entry.bad(node + " runs on " + earlier + " already", "remove one of the two");
    }
  }

  private Machine machine(String name, Fields fields, List<Machine> earlier) {
    Map<String, String> interfaces = new LinkedHashMap<>();
    List<String> outside = new ArrayList<>();
    Entry table = fields.get("interfaces");
    if (table != null) {
      for (Entry.Keyed each :
          table.table("links or clients and their interfaces, like {S1-S2: eth1}").values()) {
        String key = each.key().text("a link or client");
        Optional<Host> host =
            fabric.hosts().stream().filter(one -> one.name().equals(key)).findFirst();
        host.ifPresent(one -> outside.add(outsideClient(each.key(), one, name)));
        String link = host.isPresent() ? linkOf(key) : link(each.key()).name();
        interfaces.put(link, interfaceName(each.value()));
      }
    }
    List<String> runs = new ArrayList<>();
    fabric.switches().stream()
        .map(Switch::name)
        .filter(each -> name.equals(places.get(each)))
        .forEach(runs::add);
    for (Host host : fabric.hosts()) {
      if (name.equals(machineOf(host, fields)) && !outside.contains(host.name())) {
        runs.add(host.name());
      }
    }
    return new Machine(
        name, address(fields.need("address", "address: 192.0.2.1"), earlier), runs, interfaces);
  }

  /** A switch reads from a service host's kernel what the server has received. */
  private @Nullable String machineOf(Host host, Fields of) {
    String ofSwitch = places.get(host.attachedTo());
    String own = places.getOrDefault(host.name(), ofSwitch);
    if (host.role() == Host.Role.SERVICE && !Objects.equals(own, ofSwitch)) {
      throw drafts
          .getOrDefault(own, of)
          .need("runs", "")
          .bad(
              "service host %s must run on %s, with its switch".formatted(host.name(), ofSwitch),
              "remove it from \"runs\"");
    }
    return own;
  }

  private String outsideClient(Entry where, Host host, String machine) {
    if (host.role() != Host.Role.CLIENT) {
      throw where.bad(
          "service host "
              + host.name()
              + " cannot be outside the fabric, because its switch watches its sockets",
          "remove it from \"interfaces\", and start its server with --server");
    }
    if (places.containsKey(host.name())) {
      throw where.bad(
          host.name() + " runs on " + places.get(host.name()), "remove it there or here");
    }
    if (!machine.equals(places.get(host.attachedTo()))) {
      throw where.bad(
          "%s is on %s, which %s does not run".formatted(host.name(), host.attachedTo(), machine),
          "name an interface of " + places.get(host.attachedTo()));
    }
    return host.name();
  }

  private String linkOf(String host) {
    return fabric.links().stream()
        .filter(link -> link.a().equals(host) || link.b().equals(host))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private Link link(Entry key) {
    String name = key.text("a link or client");
    List<String> known = fabric.links().stream().map(Link::name).toList();
    if (!known.contains(name)) {
      throw key.bad(
          "no link or client is called " + Entry.quoted(name),
          Nearest.advice(name, known, "the links are"));
    }
    return fabric.links().get(known.indexOf(name));
  }

  private static String interfaceName(Entry entry) {
    String name = entry.text("an interface, like eth1");
    if (!INTERFACE.matcher(name).matches()) {
      throw entry.bad(
          Entry.quoted(name) + " is not the name of an interface", "`ip link` lists them");
    }
    return name;
  }

  private static String address(Entry entry, List<Machine> earlier) {
    int ipv4 = AddressWords.ipv4(entry::bad, entry.text("an IPv4 address"));
    String address = Ipv4Address.format(ipv4);
    int first = ipv4 >>> 24;
    if (first == 0 || first == 127 || first >= 224) {
      throw entry.bad(
          "other machines cannot reach " + address, "write the address of a network interface");
    }
    if (earlier.stream().anyMatch(each -> each.address().equals(address))) {
      throw entry.bad("two machines have the address " + address, "give each its own");
    }
    return address;
  }

  /** A link between machines takes all frames of an interface, at both of its ends. */
  private void requireBothEnds(Machines machines, Machine machine) {
    for (Link link : fabric.links()) {
      String used = machine.interfaces().get(link.name());
      if (used == null
          || machines.running(link.a()).isEmpty()
          || machines.running(link.b()).isEmpty()) {
        continue;
      }
      Entry where = Objects.requireNonNull(drafts.get(machine.name())).need("interfaces", "");
      List<Machine> ends = machines.of(link);
      if (ends.size() != 2 || !ends.contains(machine)) {
        throw where.bad(
            link.name() + " does not lead from " + machine.name() + " to another machine",
            "remove it");
      }
      if (!ends.stream().allMatch(each -> each.interfaces().containsKey(link.name()))) {
        throw where.bad(
            link.name() + " has an interface at one end only",
            "name one on both machines, or on none for a tunnel");
      }
      if (Collections.frequency(machine.interfaces().values(), used) > 1) {
        throw where.bad(
            link.name() + " needs " + used + " for itself",
            "use another interface, or a VLAN of it");
      }
    }
  }
}
