package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.fabric.pipeline.PipelineDesign;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A whole fabric, checked: every name that is used is declared, ports are numbered, addresses are
 * distinct. {@link FabricFile} reads one, {@link #builder} makes one in code; a constructor checks
 * only names.
 *
 * <p>A fabric without a Paxos group is a plain network: see {@link #hasPaxos}.
 *
 * @param name what the file calls it, e.g. {@code wan-three}
 * @param mtuBytes largest Ethernet payload (what follows the 14-byte header) on fabric links
 * @param service the virtual address that clients talk to; null for a plain network
 * @param switches in file order
 * @param hosts in file order; clients and service hosts
 * @param links in file order; links between switches, and one for each host
 * @param group the Paxos group that orders the service's packets; null for a plain network
 * @param flows user-defined flow entries, added to the generated ones; as written
 * @param others further services on the same switches, each with a group of its own
 * @param pipeline the apps of the switches' tables; null for the default
 * @param expect which ordinary hosts must reach which, in file order
 * @param controllerLatency one-way delay between a switch and the controller, in the simulator
 * @param sampling which flows the switches sample; null for none
 * @param costs the simulated time that members and servers take for each message
 * @param baseline what the fabric has been rewritten as; {@link Baseline#SWITCHES} if it has not
 * @param countsOnlyLinks true for {@code paths: fewest-links}, false for the quickest paths
 */
public record Fabric(
    String name,
    int mtuBytes,
    @Nullable Service service,
    List<Switch> switches,
    List<Host> hosts,
    List<Link> links,
    @Nullable PaxosGroup group,
    List<FlowLine> flows,
    List<Tenant> others,
    @Nullable PipelineDesign pipeline,
    List<Expectation> expect,
    Latency controllerLatency,
    @Nullable Sampling sampling,
    Costs costs,
    Baseline baseline,
    boolean countsOnlyLinks) {

  /** The most hosts that a fabric file may have. */
  public static final int HOSTS_MAX = 4_096;

  static final Latency CONTROLLER_LATENCY_DEFAULT = new Latency.Constant(1_000_000);

  public Fabric {
    if ((service == null) != (group == null) || (group == null && !others.isEmpty())) {
      throw new IllegalArgumentException(
          "a fabric must have both a service and a Paxos group, or neither");
    }
    if (group == null && pipeline == null) {
      pipeline = learningSwitch();
    }
    if (pipeline == null && hasPlainHost(hosts)) {
      pipeline = paxosBesideLearningSwitch();
    }
    expect = List.copyOf(expect);
    switches = List.copyOf(switches);
    hosts = List.copyOf(hosts);
    links = List.copyOf(links);
    flows = List.copyOf(flows);
    others = List.copyOf(others);
    Set<String> nodes = new LinkedHashSet<>();
    switches.forEach(each -> declare(nodes, each.name()));
    Set<String> ofSwitches = new LinkedHashSet<>(nodes);
    hosts.forEach(each -> declare(nodes, each.name()));
    for (Host host : hosts) {
      Checks.known("switch of host " + host.name(), host.attachedTo(), ofSwitches);
    }
    for (Link link : links) {
      Checks.known("end of link " + link.name(), link.a(), nodes);
      Checks.known("end of link " + link.name(), link.b(), nodes);
    }
    if (group != null) {
      group.members().forEach(each -> Checks.known("member of a Paxos group", each, ofSwitches));
    }
    for (Tenant other : others) {
      other.group().members().forEach(e -> Checks.known("member of a Paxos group", e, ofSwitches));
    }
  }

  private static PipelineDesign learningSwitch() {
    return PipelineDesign.builder()
        .app("classifier", app -> app.table(0).goTo("L2"))
        .app("L2", app -> app.table(10))
        .design();
  }

  private static PipelineDesign paxosBesideLearningSwitch() {
    return PipelineDesign.builder()
        .app("admission", app -> app.table(0).goTo("ordering", "forwarding", "classifier"))
        .app("ordering", app -> app.table(1).goTo("forwarding"))
        .app("forwarding", app -> app.table(2))
        .app("classifier", app -> app.table(10).goTo("L2"))
        .app("L2", app -> app.table(20))
        .design();
  }

  private static boolean hasPlainHost(List<Host> hosts) {
    return hosts.stream().anyMatch(host -> host.role() == Host.Role.PLAIN);
  }

  private static void declare(Set<String> nodes, String name) {
    if (!nodes.add(name)) {
      throw new IllegalArgumentException("two switches or hosts are called " + Entry.quoted(name));
    }
  }

  /**
   * Begins a fabric in code.
   *
   * @param name letters, digits, {@code _ . -}, beginning with a letter
   */
  public static FabricBuilder builder(String name) {
    return new FabricBuilder(name);
  }

  /** A fabric with one service, and with the defaults of a fabric file. */
  public Fabric(
      String name,
      int mtuBytes,
      Service service,
      List<Switch> switches,
      List<Host> hosts,
      List<Link> links,
      PaxosGroup group,
      List<FlowLine> flows) {
    this(
        name,
        mtuBytes,
        service,
        switches,
        hosts,
        links,
        group,
        flows,
        List.of(),
        null,
        List.of(),
        CONTROLLER_LATENCY_DEFAULT,
        null,
        Costs.NONE,
        Baseline.SWITCHES,
        false);
  }

  /** A plain network without entries of the user, expectations or sampling. */
  public static Fabric plain(
      String name,
      int mtuBytes,
      List<Switch> switches,
      List<Host> hosts,
      List<Link> links,
      @Nullable PipelineDesign pipeline,
      Latency controllerLatency) {
    return new Fabric(
        name,
        mtuBytes,
        null,
        switches,
        hosts,
        links,
        null,
        List.of(),
        List.of(),
        pipeline,
        List.of(),
        controllerLatency,
        null,
        Costs.NONE,
        Baseline.SWITCHES,
        false);
  }

  /** False for a plain network, which has no service, no group and no {@link #services}. */
  public boolean hasPaxos() {
    return group != null;
  }

  /** True if apps forward the traffic of ordinary hosts, with or without Paxos beside them. */
  public boolean hasNetwork() {
    return !hasPaxos() || hasPlainHost(hosts);
  }

  /** The hosts that apps see: all, except the service hosts of a fabric with ordinary hosts. */
  public List<Host> networkHosts() {
    return hasPaxos() && hasNetwork()
        ? hosts.stream().filter(host -> host.role() != Host.Role.SERVICE).toList()
        : hosts;
  }

  /**
   * The first service.
   *
   * @throws IllegalStateException for a plain network
   */
  @Override
  public Service service() {
    if (service == null) {
      throw new IllegalStateException(name + " is a plain network and has no service");
    }
    return service;
  }

  /**
   * The group of the first service.
   *
   * @throws IllegalStateException for a plain network
   */
  @Override
  public PaxosGroup group() {
    if (group == null) {
      throw new IllegalStateException(name + " is a plain network and has no Paxos group");
    }
    return group;
  }

  /**
   * Finds a host by name.
   *
   * @throws IllegalArgumentException if there is no such host
   */
  public Host host(String hostName) {
    for (Host each : hosts) {
      if (each.name().equals(hostName)) {
        return each;
      }
    }
    throw new IllegalArgumentException(name + " has no host " + Entry.quoted(hostName));
  }

  /** The links that do not lead to a host, in file order. */
  public List<Link> switchLinks() {
    Set<String> names = new LinkedHashSet<>(switches.stream().map(Switch::name).toList());
    return links.stream()
        .filter(link -> names.contains(link.a()) && names.contains(link.b()))
        .toList();
  }

  /** The apps of its switches' tables: as written, or else the three that Paxos needs. */
  public PipelineDesign apps() {
    return pipeline == null ? PipelineDesign.ofPaxos() : pipeline;
  }

  /** All services, in file order; the first is {@link #service}, ordered by {@link #group}. */
  public List<Tenant> services() {
    List<Tenant> all = new ArrayList<>();
    if (hasPaxos()) {
      all.add(new Tenant(service(), group()));
    }
    all.addAll(others);
    return all;
  }

  /**
   * One fabric per service, in file order, each with that service's address and group. All have
   * every switch, host and link; see {@link #serves}.
   */
  public List<Fabric> perService() {
    if (hasPaxos() && others.isEmpty()) {
      return List.of(this);
    }
    return services().stream()
        .map(each -> copy(mtuBytes, List.of(each), hosts, flows, pipeline))
        .toList();
  }

  /** True if the host runs a server of {@link #service}. A state machine has no servers. */
  public boolean serves(Host host) {
    return host.role() == Host.Role.SERVICE
        && host.group() == group().id()
        && service().delivery() == Service.Delivery.PACKETS;
  }

  /** How many hosts must send a reply of {@link #service}, before any change of its group. */
  public int hostsNeeded() {
    List<String> standby = group().roles().standby();
    return service()
        .needed(
            (int)
                hosts.stream()
                    .filter(each -> serves(each) && !standby.contains(each.attachedTo()))
                    .count());
  }

  /** The same fabric where a group has another id. */
  public Fabric renumbered(int former, int next) {
    List<Tenant> renamed =
        withGroups(each ->
                each.with(
                    each.id() == former ? next : each.id(), each.protocol(), each.durability()))
            .services();
    List<Host> moved =
        hosts.stream().map(each -> each.group() == former ? each.of(next) : each).toList();
    return copy(mtuBytes, renamed, moved, flows, pipeline);
  }

  /** The user's protocol, which all groups run; null for Paxos and for a plain network. */
  public @Nullable ProtocolSource ownProtocol() {
    return group == null ? null : group.protocol().source();
  }

  /** The user's service, which all groups have; null for a built-in one and a plain network. */
  public @Nullable ServiceClass ownService() {
    return service == null ? null : service.own();
  }

  /** The classes of the user's protocol and service. */
  public List<UserClass> classes() {
    ServiceClass own = ownService();
    return Stream.concat(
            ownProtocol() instanceof UserClass type ? Stream.of(type) : Stream.empty(),
            own == null ? Stream.empty() : Stream.of(own.type()))
        .toList();
  }

  /** The same fabric with a change to each of its {@link #classes}. */
  public Fabric withClasses(UnaryOperator<UserClass> change) {
    ServiceClass own = ownService();
    return withCode(
        ownProtocol() instanceof UserClass type ? change.apply(type) : ownProtocol(),
        own == null ? null : new ServiceClass(change.apply(own.type()), own.model()));
  }

  /** The same fabric with another protocol and service; null stands for a built-in one. */
  public Fabric withCode(@Nullable ProtocolSource protocol, @Nullable ServiceClass own) {
    Fabric ordered =
        withGroups(each ->
            each.with(new GroupProtocol(protocol, each.protocol().settings()), each.durability()));
    List<Tenant> all =
        ordered.services().stream()
            .map(each -> new Tenant(each.service().with(own), each.group()))
            .toList();
    return copy(mtuBytes, all, hosts, flows, pipeline);
  }

  /** The same fabric with a change to each of its groups. */
  public Fabric withGroups(UnaryOperator<PaxosGroup> change) {
    List<Tenant> all =
        services().stream()
            .map(each -> new Tenant(each.service(), change.apply(each.group())))
            .toList();
    return copy(mtuBytes, all, hosts, flows, pipeline);
  }

  /** The same fabric with another group and another largest frame. */
  public Fabric with(PaxosGroup otherGroup, int otherMtuBytes) {
    if (service == null) {
      throw new IllegalArgumentException(name + " is a plain network and has no Paxos group");
    }
    List<Tenant> all = new ArrayList<>(services());
    all.set(0, new Tenant(service, otherGroup));
    return copy(otherMtuBytes, all, hosts, flows, pipeline);
  }

  /** The same fabric with another pipeline, or with the default one. */
  public Fabric with(@Nullable PipelineDesign otherPipeline) {
    return copy(mtuBytes, services(), hosts, flows, otherPipeline);
  }

  /** The same fabric with other costs. */
  public Fabric withCosts(Costs otherCosts) {
    return with(otherCosts, countsOnlyLinks);
  }

  Fabric with(Costs otherCosts, boolean onlyLinks) {
    return new Fabric(
        name,
        mtuBytes,
        service,
        switches,
        hosts,
        links,
        group,
        flows,
        others,
        pipeline,
        expect,
        controllerLatency,
        sampling,
        otherCosts,
        baseline,
        onlyLinks);
  }

  /** The same settings for another network with Paxos. Nothing samples that network. */
  public Fabric withNetwork(
      List<Tenant> services,
      List<Switch> otherSwitches,
      List<Host> otherHosts,
      List<Link> otherLinks) {
    return new Fabric(
        name,
        mtuBytes,
        services.getFirst().service(),
        otherSwitches,
        otherHosts,
        otherLinks,
        services.getFirst().group(),
        flows,
        services.subList(1, services.size()),
        pipeline,
        expect,
        controllerLatency,
        null,
        costs,
        baseline,
        countsOnlyLinks);
  }

  /** The same fabric with other user-defined flow entries. */
  public Fabric withFlows(List<FlowLine> otherFlows) {
    return copy(mtuBytes, services(), hosts, otherFlows, pipeline);
  }

  private Fabric copy(
      int newMtuBytes,
      List<Tenant> services,
      List<Host> newHosts,
      List<FlowLine> newFlows,
      @Nullable PipelineDesign newPipeline) {
    return new Fabric(
        name,
        newMtuBytes,
        services.isEmpty() ? null : services.getFirst().service(),
        switches,
        newHosts,
        links,
        services.isEmpty() ? null : services.getFirst().group(),
        newFlows,
        services.stream().skip(1).toList(),
        newPipeline,
        expect,
        controllerLatency,
        sampling,
        costs,
        baseline,
        countsOnlyLinks);
  }
}
