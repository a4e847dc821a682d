package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.fabric.Nodes.HostDraft;
import io.quorate.fabric.Nodes.SwitchDraft;
import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.pipeline.PipelineFile;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads a fabric file and checks its consistency. */
final class FabricReader {

  static final int MTU_BYTES_DEFAULT = 1_500;
  static final int MTU_BYTES_MIN = 576;
  static final int MTU_BYTES_MAX = 9_216;

  private static final String NODES_EXAMPLE = "switches: [S1, S2, S3]";

  /**
   * The top level of a fabric file.
   *
   * <dl>
   *   <dt>{@code fabric}
   *   <dd>The fabric's name: letters, digits, {@code _}, {@code .} and {@code -}, beginning with a
   *       letter. Required.
   *   <dt>{@code switches}
   *   <dd>All switches, each as a name of up to 100 characters, or as {@code {name: S1, ports: {1:
   *       S2}}}. Pages draw one with {@code position: [40.7, -74.0]} at that latitude and
   *       longitude. Required.
   *   <dt>{@code hosts}
   *   <dd>Clients, service hosts and ordinary hosts. At least one client or ordinary host is
   *       required.
   *   <dt>{@code links}
   *   <dd>The links between switches, and those of hosts that need a name.
   *   <dt>{@code paxos}
   *   <dd>The Paxos group, or a list of up to 16. Without it, the fabric is a plain network.
   *   <dt>{@code service}
   *   <dd>The address that clients send to, and how packets are delivered. With several groups,
   *       each has its own.
   *   <dt>{@code mtu}
   *   <dd>The largest Ethernet payload on any link, 576 to 9216 bytes. Default: 1500.
   *   <dt>{@code bfd}
   *   <dd>The default {@code bfd} of the links. Default: {@code no}; with {@code machines}, 100ms.
   *   <dt>{@code cost}
   *   <dd>The simulated time that processing takes, like {@code {member: 10us, host: 20us}}.
   *       Default: none.
   *   <dt>{@code rewritten-as}
   *   <dd>In a file that a run has saved: the {@code --baseline} that was applied. It rewrites
   *       nothing.
   *   <dt>{@code paths}
   *   <dd>Which paths frames take between switches: {@code quickest} or {@code fewest-links}.
   *       Default: {@code quickest}; with {@code machines}, {@code fewest-links}.
   *   <dt>{@code flows}
   *   <dd>Flow entries of your own, in {@code ovs-ofctl} syntax, as a list or a block of lines.
   *   <dt>{@code pipeline}
   *   <dd>The apps of the switches' tables. Default: the three tables of Paxos, and a learning
   *       switch for ordinary hosts.
   *   <dt>{@code controller}
   *   <dd>The simulated channel between a switch and the apps' controller. Default: {@code
   *       {latency: 1ms}}.
   *   <dt>{@code expect}
   *   <dd>Rules for which ordinary hosts reach which.
   *   <dt>{@code sampling}
   *   <dd>Which flows the switches sample.
   *   <dt>{@code machines}
   *   <dd>Which machine runs which switches, for {@code live join}. The simulator only checks them.
   *   <dt>{@code underlay}
   *   <dd>The ports that those machines use between them.
   * </dl>
   */
  static final List<String> KEYS =
      List.of(
          "fabric",
          "mtu",
          "service",
          "paxos",
          "switches",
          "hosts",
          "links",
          "bfd",
          Costs.KEY,
          Baseline.KEY,
          FixedRouting.KEY,
          "flows",
          PipelineFile.KEY,
          "controller",
          "expect",
          "sampling",
          MachinesReader.KEY,
          MachinesReader.UNDERLAY);

  private final Fields top;
  private final Nodes nodes;
  private final Wiring wiring;

  /** The earlier version whose defaults stay, if there is one. */
  private final @Nullable Fabric running;

  private FabricReader(Fields top, @Nullable Fabric running) {
    this.running = running;
    this.top = top;
    this.nodes = new Nodes(top.need("switches", NODES_EXAMPLE), top.get("hosts"), top.has("paxos"));
    this.wiring = new Wiring(nodes, top.get("links"), top.get("bfd"), top.has(MachinesReader.KEY));
  }

  static Fabric read(Entry root) {
    return read(root, null);
  }

  static Fabric read(Entry root, @Nullable Fabric running) {
    return new FabricReader(root.fields("a fabric", KEYS), running).fabric();
  }

  private Fabric fabric() {
    String name = DeclaredNames.plain(top.need("fabric", "fabric: wan-three"), 64);
    Entry mtu = top.get("mtu");
    int mtuBytes =
        mtu == null ? MTU_BYTES_DEFAULT : (int) Units.bytes(mtu, MTU_BYTES_MIN, MTU_BYTES_MAX);
    List<Switch> switches = new ArrayList<>();
    for (SwitchDraft draft : nodes.switches()) {
      switches.add(wiring.numbered(draft, runningPorts(draft.name())));
    }

    Fabric fabric =
        top.has("paxos") ? withPaxos(name, mtuBytes, switches) : plain(name, mtuBytes, switches);
    VxlanFields.check(fabric, nodes);
    var _ = MachinesReader.read(top.whole(), fabric); // Only live fabrics use them.
    return FixedRouting.read(top.get(FixedRouting.KEY), top.has(MachinesReader.KEY))
        ? FixedRouting.of(fabric)
        : fabric;
  }

  private List<Switch.Port> runningPorts(String switchName) {
    return running == null
        ? List.of()
        : running.switches().stream()
            .filter(each -> each.name().equals(switchName))
            .flatMap(each -> each.ports().stream())
            .toList();
  }

  private HostReader hostReader() {
    return new HostReader(nodes.hosts(), running == null ? List.of() : running.hosts(), hasVlans());
  }

  private Fabric plain(String name, int mtuBytes, List<Switch> switches) {
    refuseKey("service", "a service needs a Paxos group", "add \"paxos: {members: [S1]}\"");
    refuseKey(Costs.KEY, "a plain network has no members or servers to take time", "remove it");
    refuseKey(Baseline.KEY, "a plain network has no baselines", "remove it");
    if (nodes.hosts().isEmpty()) {
      throw Objects.requireNonNullElse(top.key("hosts"), top.whole())
          .bad(
              "the fabric has no host",
              "add one to hosts, like {host: h1, on: " + switches.getFirst().name() + "}");
    }
    wiring.requireAllReachableFrom(switches.getFirst().name());
    List<Host> hosts = nodes.hosts().stream().map(hostReader()::inSubnet).toList();
    return new Fabric(
        name,
        mtuBytes,
        null,
        switches,
        hosts,
        wiring.links(),
        null,
        flows(),
        List.of(),
        pipeline(),
        expect(hosts),
        controllerLatency(),
        SamplingReader.read(top.get("sampling"), switches),
        Costs.NONE,
        Baseline.SWITCHES,
        false);
  }

  private Fabric withPaxos(String name, int mtuBytes, List<Switch> switches) {
    Entry rewritten = top.get(Baseline.KEY);
    Baseline baseline = rewritten == null ? Baseline.SWITCHES : Baseline.read(rewritten);
    ServiceListReader services =
        new ServiceListReader(
            nodes, top.need("paxos", "paxos: {members: [S1]}"), top.get("service"), baseline);
    boolean plainHosts =
        nodes.hosts().stream()
            .anyMatch(host -> host.role() == Host.Role.PLAIN && !services.isMember(host.name()));
    if (!plainHosts) {
      refuseKey(
          "expect",
          "\"expect\" is about ordinary hosts, and this fabric has none",
          "remove it, or add one, like {host: pc, on: " + switches.getFirst().name() + "}");
    }
    List<PaxosGroup> groups = services.groups();
    if (rewritten != null) {
      groups.forEach(group -> requireRewritten(rewritten, baseline, group));
    }
    groups.forEach(group -> wiring.requireAllReachableFrom(group.leader()));
    HostReader reader = hostReader();
    List<Tenant> all = services.withServices(reader.addresses());
    List<Host> hosts =
        nodes.hosts().stream()
            .map(each -> host(reader, each, services.groupOf(each), all, plainHosts))
            .toList();
    List<FlowLine> lines = flows();
    refuseMisplacedHosts(all, services);
    all.forEach(each -> ReadsReader.refuseForPackets(top.need("paxos", ""), each));
    Tenant first = all.getFirst();
    MembersOnHosts placed = new MembersOnHosts(switches, hosts, wiring.links());
    groups.forEach(group -> group.members().forEach(each -> placed.place(each, all, nodes)));
    if (baseline.isOnHosts()) {
      groups.forEach(group -> group.members().forEach(placed::markAsHost));
    }
    return new Fabric(
        name,
        mtuBytes,
        first.service(),
        placed.switches,
        placed.hosts,
        placed.links,
        first.group(),
        lines,
        all.subList(1, all.size()),
        pipeline(),
        expect(placed.hosts.stream().filter(host -> host.role() != Host.Role.SERVICE).toList()),
        controllerLatency(),
        SamplingReader.read(top.get("sampling"), switches),
        Costs.read(top.get(Costs.KEY)),
        baseline,
        false);
  }

  /** Reports would give a fabric the name of a baseline that it is not. */
  private void requireRewritten(Entry where, Baseline baseline, PaxosGroup group) {
    if ((!baseline.isReplicated() && group.members().size() > 1)
        || (baseline.isOnHosts() && !group.members().stream().allMatch(wiring::isLeaf))) {
      throw where.bad(
          "this fabric is not the baseline " + baseline.word(),
          "remove this key, and pass --baseline " + baseline.word());
    }
  }

  private void refuseKey(String key, String what, String advice) {
    Entry given = top.key(key);
    if (given != null) {
      throw given.bad(what, advice);
    }
  }

  private List<FlowLine> flows() {
    Entry flows = top.get("flows");
    return flows == null ? List.of() : flowLines(flows);
  }

  /** Paxos finds its hosts by their addresses, so with it VLANs do not keep those apart. */
  private boolean hasVlans() {
    PipelineDesign design = top.has("paxos") ? null : pipeline();
    return design != null && design.apps().stream().anyMatch(app -> app.isCalled("VLAN"));
  }

  private @Nullable PipelineDesign pipeline() {
    Entry pipeline = top.get(PipelineFile.KEY);
    return pipeline == null ? null : PipelineDesign.of(pipeline);
  }

  private Latency controllerLatency() {
    Entry controller = top.get("controller");
    return controller == null
        ? Fabric.CONTROLLER_LATENCY_DEFAULT
        : LinkFields.latency(
            controller
                .fields("the controller", List.of("latency"))
                .need("latency", "latency: 1ms"));
  }

  private List<Expectation> expect(List<Host> hosts) {
    Entry expect = top.get("expect");
    return expect == null ? List.of() : new ExpectReader(hosts).read(expect);
  }

  /** Beside ordinary hosts, a client is one of them too. */
  private Host host(
      HostReader reader, HostDraft draft, int group, List<Tenant> services, boolean plainHosts) {
    Entry ip = draft.fields().get("ip");
    if (ip != null && draft.role() != Host.Role.PLAIN && HostReader.isDhcp(ip)) {
      throw ip.bad(
          "clients and service hosts need a fixed address",
          "write one, like 10.0.1.7, or leave \"ip\" out");
    }
    if (draft.role() == Host.Role.SERVICE || !plainHosts) {
      return reader.withoutSubnet(draft, group);
    }
    Host host = reader.inSubnet(draft);
    if (draft.role() == Host.Role.CLIENT && host.gateway() == 0) {
      services.forEach(each -> requireOnLink(draft, host, each.service()));
    }
    return host;
  }

  private static void requireOnLink(HostDraft draft, Host client, Service service) {
    if (service.delivery() == Service.Delivery.PACKETS
        && ((client.ipv4() ^ service.ipv4()) & Ipv4Address.prefixMask(client.prefixLength()))
            != 0) {
      throw draft
          .where()
          .bad(
              "client "
                  + Entry.quoted(client.name())
                  + " has no route to the service at "
                  + Ipv4Address.format(service.ipv4()),
              "give it a gateway, or an address in the service's subnet");
    }
  }

  /** A fabric needs a client, and its service hosts attach to members, which deliver to them. */
  private void refuseMisplacedHosts(List<Tenant> all, ServiceListReader services) {
    boolean anyClient = false;
    Set<Integer> served = new LinkedHashSet<>();
    for (HostDraft host : nodes.hosts()) {
      switch (host.role()) {
        case CLIENT -> anyClient = true;
        case SERVICE -> {
          Tenant own = services.of(host, all);
          served.add(own.group().id());
          refuseUnserved(host, services.placeOf(host), own);
        }
        case PLAIN -> {}
      }
    }
    Entry where = Objects.requireNonNullElse(top.key("hosts"), top.whole());
    if (!anyClient) {
      throw where.bad("the fabric has no client", "add one to hosts, like {client: c1, on: WAN0}");
    }
    for (Tenant each : all) {
      refuseUnattended(each, served, where);
    }
  }

  private static void refuseUnattended(Tenant service, Set<Integer> served, Entry where) {
    if (!served.contains(service.group().id())
        && service.service().delivery() == Service.Delivery.PACKETS) {
      throw where.bad(
          "no service host to deliver packets to",
          "add one to hosts, like {service-host: h1, on: S1}, or \"delivery: state machine\"");
    }
  }

  private static void refuseUnserved(HostDraft host, String place, Tenant own) {
    if (!own.group().members().contains(place)) {
      throw host.where()
          .bad(
              "service host %s is on %s, which is not a member of the Paxos group"
                  .formatted(Entry.quoted(host.name()), host.on()),
              "attach it to a member, or make it one: only members deliver");
    }
  }

  private static List<FlowLine> flowLines(Entry flows) {
    if (flows.isFoldedBlock()) {
      throw flows.bad(
          "\">\" joins the flows into one line", "write \"|\", which keeps line breaks");
    }
    if (flows.isLiteralBlock()) {
      return blockLines(flows);
    }
    List<FlowLine> lines = new ArrayList<>();
    for (Entry entry : flows.list("a list of flows, or a block of them after \"|\"")) {
      String text = entry.text("a flow (in quotes, if it has \": \" or \" #\" in it)").strip();
      if (text.isEmpty() || !text.codePoints().allMatch(FabricReader::fitsOneLine)) {
        throw entry.bad(
            "this flow is not a single line of text", "write each flow as a separate list item");
      }
      lines.add(new FlowLine(text, entry.file() + ":" + entry.line()));
    }
    return lines;
  }

  /** Lines of a literal block; it begins on the line after its bar. */
  private static List<FlowLine> blockLines(Entry block) {
    List<FlowLine> lines = new ArrayList<>();
    String[] texts = block.text("flows").split("\n", -1);
    if (texts.length > Entry.SIZE_MAX) {
      throw block.bad(texts.length + " lines", "at most " + Entry.SIZE_MAX + " are allowed");
    }
    for (int i = 0; i < texts.length; i++) {
      String text = texts[i].strip();
      String source = block.file() + ":" + (block.line() + 1 + i);
      if (!text.codePoints().allMatch(FabricReader::fitsOneLine)) {
        throw block.bad("line " + (i + 1) + " of the block has control characters", "remove them");
      }
      if (!text.isEmpty() && !text.startsWith("#")) {
        lines.add(new FlowLine(text, source));
      }
    }
    return lines;
  }

  private static boolean fitsOneLine(int point) {
    return point == '\t'
        || !(Character.isISOControl(point)
            || point == '\u2028'
            || point == '\u2029'
            || point == '\uFEFF');
  }
}
