package io.quorate.cli.topology;

import static io.quorate.fabric.NodeNames.yaml;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.TextFile;
import io.quorate.base.text.Printable;
import io.quorate.cli.topology.Topology.Edge;
import io.quorate.cli.topology.Topology.Kind;
import io.quorate.cli.topology.Topology.Node;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.Position;
import io.quorate.ovs.mininet.RoleChoice;
import io.quorate.ovs.mininet.RoleOptions;
import io.quorate.ovs.mininet.SwitchGraph;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a topology its roles, and writes it as a fabric file. */
public final class ImportedFabric {

  private static final int STEM_CHARS_MAX = 24;

  /** A host with one of its links. */
  private record End(String name, String switchName, boolean routes, String keys)
      implements RoleChoice.Placed {}

  private final Topology topology;
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final List<Edge> trunks = new ArrayList<>();
  private final List<End> ends = new ArrayList<>();
  private final List<String> notes;
  private final List<String> segment;
  private final List<End> hosts;
  private final List<End> clients;
  private final List<End> servers;
  private final RoleChoice<End> choice;

  /** Throws a {@link BadFile}, or the exception of a {@link RoleChoice}. */
  public ImportedFabric(Topology topology, RoleOptions given) {
    this.topology = topology;
    this.notes = new ArrayList<>(topology.notes());
    topology.nodes().forEach(this::add);
    topology.edges().forEach(this::add);
    ends.sort(Comparator.comparing(End::name, RoleChoice.BY_NAME));
    List<String> switches = switches();
    RoleOptions options = withAll(given, switches);
    options.namedSwitches().forEach(this::requireSwitch);
    SwitchGraph graph = new SwitchGraph(trunks.stream().map(e -> List.of(e.a(), e.b())).toList());
    this.segment =
        RoleChoice.segment(switches, graph, ends, options.withHosts(List.of(), options.hosts()));
    note(
        "No links join these switches to the others, so they are left out: ",
        switches.stream().filter(each -> !segment.contains(each)));
    if (ends.isEmpty()) {
      options = withAddedHosts(options);
    }
    this.hosts = oneEndOfEachHost();
    this.choice = new RoleChoice<>(segment, ends, hosts, options);
    this.clients = choice.clients();
    this.servers = choice.servers();
  }

  private void add(Node node) {
    if (nodes.put(node.name(), node) != null) {
      throw bad("two nodes are called " + Entry.quoted(node.name()), "rename one");
    }
  }

  private void add(Edge edge) {
    Node a = node(edge.a());
    Node b = node(edge.b());
    if (a.equals(b)) {
      notes.add("The link from " + yaml(a.name()) + " to itself is left out.");
    } else if (a.kind() == Kind.SWITCH && b.kind() == Kind.SWITCH) {
      trunks.add(edge);
    } else if (a.kind() == Kind.SWITCH || b.kind() == Kind.SWITCH) {
      Node host = a.kind() == Kind.SWITCH ? b : a;
      Node at = a.kind() == Kind.SWITCH ? a : b;
      ends.add(new End(host.name(), at.name(), host.kind() == Kind.ROUTER, edge.keys()));
    } else {
      note("This link between two hosts is left out: ", Stream.of(a.name(), b.name()));
    }
  }

  private Node node(String name) {
    Node node = nodes.get(name);
    if (node == null) {
      throw bad("a link leads to " + Entry.quoted(name) + ", which is no node", "declare it");
    }
    return node;
  }

  private List<String> switches() {
    List<String> switches =
        nodes.values().stream()
            .filter(each -> each.kind() == Kind.SWITCH)
            .map(Node::name)
            .sorted(RoleChoice.BY_NAME)
            .toList();
    if (switches.isEmpty()) {
      throw bad("has no switch", "check that it is the right file");
    }
    return switches;
  }

  private RoleOptions withAll(RoleOptions given, List<String> switches) {
    return given.switches().equals(List.of("all")) && !nodes.containsKey("all")
        ? given.withSwitches(
            switches.stream().filter(e -> !given.namedSwitches().contains(e)).toList())
        : given;
  }

  private void requireSwitch(String name) {
    if (!nodes.containsKey(name) || node(name).kind() != Kind.SWITCH) {
      List<String> known = switches().stream().map(each -> yaml(each)).toList();
      throw bad(
          "has no switch " + Entry.quoted(name),
          "put a name with a comma in double quotes, or else: "
              + Nearest.advice(name, known, "it has"));
    }
  }

  /** Without hosts, {@code --clients} and {@code --hosts} name the switches that get one. */
  private RoleOptions withAddedHosts(RoleOptions options) {
    Stream.concat(options.clients().stream(), options.hosts().stream())
        .forEach(this::requireSwitch);
    List<End> named = options.hosts().stream().map(at -> new End(at, at, false, "")).toList();
    Map<String, Long> links =
        trunks.stream()
            .flatMap(each -> Stream.of(each.a(), each.b()))
            .collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    List<String> hubsFirst =
        segment.stream()
            .sorted(Comparator.comparingLong(each -> -links.getOrDefault(each, 0L)))
            .toList();
    List<String> voters = new RoleChoice<>(hubsFirst, named, named, options).voters();
    List<String> asking =
        Stream.of(options.clients(), options.ingress(), voters.subList(0, 1))
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElseThrow();
    notes.add(
        "The source has no hosts, so they are added."
            + (options.switches().isEmpty()
                ? " The members are the switches with most links."
                : ""));
    return options
        .withSwitches(voters)
        .withHosts(
            asking.stream().map(at -> addHost("c-", at)).toList(),
            (named.isEmpty() ? voters : options.hosts())
                .stream().map(at -> addHost("h-", at)).toList());
  }

  private String addHost(String prefix, String at) {
    String stem = at.replaceAll("[^\\p{L}\\p{N}]+", "_");
    String name = unused(prefix + stem.replaceFirst("^(.{" + STEM_CHARS_MAX + "}).+", "$1"));
    ends.add(new End(name, at, false, ""));
    return name;
  }

  private String unused(String wanted) {
    String name = wanted;
    for (int number = 2; nodes.containsKey(name); number++) {
      name = wanted + "." + number;
    }
    add(new Node(name, Kind.HOST, null));
    return name;
  }

  private List<End> oneEndOfEachHost() {
    Map<String, End> first = new LinkedHashMap<>();
    Set<String> joined = new HashSet<>(segment);
    List<End> near = ends.stream().filter(each -> joined.contains(each.switchName())).toList();
    near.forEach(each -> first.putIfAbsent(each.name(), each));
    note(
        "These hosts keep only their first link: ",
        ends.stream()
            .filter(each -> !each.routes() && !each.equals(first.getOrDefault(each.name(), each)))
            .map(End::name)
            .distinct());
    note(
        "These are routers, and are left out, since members cannot talk through one: ",
        nodes.values().stream().filter(each -> each.kind() == Kind.ROUTER).map(Node::name));
    note(
        "These hosts are on none of the switches, and are left out: ",
        nodes.values().stream()
            .filter(each -> each.kind() == Kind.HOST && !first.containsKey(each.name()))
            .map(Node::name));
    return List.copyOf(first.values());
  }

  private void note(String rule, Stream<String> about) {
    List<String> names = about.toList();
    if (!names.isEmpty()) {
      notes.add(rule + yaml(names));
    }
  }

  private BadFile bad(String problem, String remedy) {
    return BadFile.whole(topology.source(), problem, remedy);
  }

  /** Each rule that was applied, as a sentence. Call after {@link #text}. */
  public List<String> notes() {
    return notes;
  }

  /** The file. {@code electionNs} is 0 to derive the timeouts from the links. */
  public String text(String name, long electionNs) {
    String network = "\n" + switchLines() + "\n" + hostLines() + linkLines();
    String head = "fabric: " + name + "\n\n";
    String group =
        choice
            .group(servers, Durability.DURABLE, electionNs)
            .text(each -> parse(head + each + network));
    StringBuilder text = new StringBuilder(comment("Imported from " + topology.source() + "."));
    notes.forEach(each -> text.append(comment(each)));
    return text
        + "\n"
        + head
        + comment("The timeouts follow from the longest round trip between these members.")
        + group
        + network;
  }

  private static String comment(String sentence) {
    return "# " + Printable.line(sentence) + "\n";
  }

  /** The user has no file yet in which to look up a line. */
  private Fabric parse(String text) {
    try {
      return FabricFile.parse(new TextFile("", text));
    } catch (BadFile e) {
      String[] parts = e.getMessage().replaceFirst("^[:0-9]* ", "").split("; ", 2);
      throw bad(parts[0], parts[1]);
    }
  }

  private String switchLines() {
    if (segment.stream().allMatch(each -> node(each).position() == null)) {
      return "switches: " + yaml(segment) + "\n";
    }
    StringBuilder lines = new StringBuilder("switches:\n");
    for (String each : segment) {
      Position at = node(each).position();
      lines.append(
          "  - {name: %s%s}\n".formatted(yaml(each), at == null ? "" : ", position: " + at.yaml()));
    }
    return lines.toString();
  }

  private String hostLines() {
    StringBuilder lines = new StringBuilder("hosts:\n");
    clients.forEach(each -> lines.append("  " + host("client", each)));
    servers.forEach(each -> lines.append("  " + host("service-host", each)));
    for (String at : choice.placesOfAThirdCopy(servers).limit(1).toList()) {
      End copy = new End(unused(at + "-copy"), at, false, servers.getFirst().keys());
      notes.add(copy.name() + " is added, since two servers would tolerate no fault.");
      lines.append("  " + host("service-host", copy));
    }
    List<End> idle =
        hosts.stream()
            .filter(each -> !each.routes() && !clients.contains(each) && !servers.contains(each))
            .toList();
    lines.append(idle.isEmpty() ? "" : "  " + comment("These hosts have no role:"));
    idle.forEach(each -> lines.append("  # " + host("client", each)));
    return lines.toString();
  }

  private String host(String role, End host) {
    String word = NodeNames.word(host.name());
    if (!word.equals(host.name())) {
      notes.add("The host %s is called %s, which is one word.".formatted(yaml(host.name()), word));
    }
    return "- {%s: %s, on: %s%s}\n"
        .formatted(role, yaml(word), yaml(host.switchName()), host.keys());
  }

  private String linkLines() {
    Set<String> joined = new HashSet<>(segment);
    List<Edge> kept = trunks.stream().filter(each -> joined.contains(each.a())).toList();
    if (kept.stream().map(each -> Set.of(each.a(), each.b())).distinct().count() < kept.size()) {
      notes.add("Parallel links are all kept.");
    }
    if (Stream.concat(kept.stream().map(Edge::keys), hosts.stream().map(End::keys))
        .anyMatch(keys -> !keys.contains("latency"))) {
      notes.add("A link without a latency has the default: 100us, and 20us to a host.");
    }
    StringBuilder lines = new StringBuilder(kept.isEmpty() ? "" : "\nlinks:\n");
    kept.forEach(each ->
        lines.append(
            "  - {between: %s%s}\n".formatted(yaml(List.of(each.a(), each.b())), each.keys())));
    return lines.toString();
  }
}
