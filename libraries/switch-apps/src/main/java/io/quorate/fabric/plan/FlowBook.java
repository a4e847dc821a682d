package io.quorate.fabric.plan;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.Switch;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowEntry;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.Pipeline;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.ParsedTable;
import io.quorate.fabric.switchapp.Snapshot;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Every flow entry of a fabric, read and ready to be installed: the generated ones and those that
 * the user wrote into the fabric file.
 */
public final class FlowBook {

  /** Meters and groups first, since a flow may not name one that is not there. */
  public record Entries(List<Group> groups, List<Flow> flows, List<Meter> meters) {
    public static final Entries NONE = new Entries(List.of(), List.of());

    public Entries {
      groups = List.copyOf(groups);
      flows = List.copyOf(flows);
      meters = List.copyOf(meters);
    }

    /** Without meters. */
    public Entries(List<Group> groups, List<Flow> flows) {
      this(groups, flows, List.of());
    }

    /** All that a simulated switch holds. */
    public static Entries of(Pipeline pipeline) {
      return new Entries(
          pipeline.groups(),
          pipeline.entries().stream().map(FlowEntry::flow).toList(),
          pipeline.meters());
    }

    /**
     * The tables of apps together with other entries, which replace those with the same key.
     *
     * @throws BadFile if two groups or meters have one id, or a switch cannot hold so many entries
     */
    public static Entries merge(String switchName, Collection<ParsedTable> tables, Entries others) {
      Map<Flow.Key, Flow> flows = new LinkedHashMap<>();
      List<Group> groups = new ArrayList<>(others.groups);
      List<Meter> meters = new ArrayList<>(others.meters);
      for (ParsedTable table : tables) {
        table.flows().values().forEach(flow -> flows.put(flow.key(), flow));
        groups.addAll(table.groups());
        meters.addAll(table.meters());
      }
      others.flows.forEach(flow -> flows.put(flow.key(), flow));
      if (flows.size() > Pipeline.FLOWS_MAX) {
        throw BadFile.whole(
            "switch " + switchName,
            flows.size() + " entries",
            "a switch holds at most " + Pipeline.FLOWS_MAX);
      }
      Set<String> ids = new LinkedHashSet<>();
      for (String id :
          Stream.concat(
                  groups.stream().map(each -> "group " + each.id()),
                  meters.stream().map(each -> "meter " + each.id()))
              .toList()) {
        if (!ids.add(id)) {
          throw BadFile.whole(
              "switch " + switchName, id + " is defined twice", "choose another id");
        }
      }
      return new Entries(groups, List.copyOf(flows.values()), meters);
    }
  }

  private static final int TEXTS_MAX = 1 << 16;
  private static final int PARTS_MAX = 1 << 10;

  // Generated entries use no names, so each text is parsed once for all switches, repairs and runs.
  private static final Memo<String, Flow> FLOWS = new Memo<>(TEXTS_MAX);
  private static final Memo<String, Group> GROUPS = new Memo<>(TEXTS_MAX);

  private final Fabric fabric;
  private final List<FlowPlan> plans = new ArrayList<>();
  private final UserEntries userEntries;
  private final AppPipeline pipeline;
  private @Nullable Routes allUp;

  // The same few leaders and paths come again and again. A key lists what a part is made from.
  private final Memo<List<?>, List<Flow>> fixed = new Memo<>(PARTS_MAX);
  private final Memo<List<?>, List<Flow>> towardsLeader = new Memo<>(PARTS_MAX);
  private final Memo<List<?>, Entries> forwarding = new Memo<>(PARTS_MAX);

  /** For each switch, the initial tables of the apps other than the three of Paxos. */
  private final Map<String, List<ParsedTable>> otherTables = new LinkedHashMap<>();

  /**
   * Loads the apps and reads the user's entries.
   *
   * @throws BadFile naming file and line, if one of them is wrong
   */
  public FlowBook(Fabric fabric) {
    this(fabric, PaxosApps.addTo(SwitchApps.shipped()).load(fabric.apps()));
    if (!fabric.hasPaxos() || hasOtherApps()) {
      Snapshot snapshot = Snapshot.of(pipeline, fabric, fabric::links);
      for (Switch each : fabric.switches()) {
        Names names = names(each);
        otherTables.put(
            each.name(),
            pipeline.apps().stream().map(app -> snapshot.parse(app, each.name(), names)).toList());
      }
    }
  }

  private FlowBook(Fabric fabric, AppPipeline pipeline) {
    this.fabric = fabric;
    this.pipeline = pipeline;
    Snapshot.checkEdgesWithLeases(pipeline, fabric);
    for (Fabric serviceFabric : fabric.perService()) {
      plans.add(new FlowPlan(serviceFabric, plans.size(), pipeline));
    }
    this.userEntries =
        new UserEntries(fabric, this::names, plans.isEmpty() ? 0 : plan().groupIdMax());
    if (fabric.sampling() != null) {
      pipeline.apps().forEach(SamplerTables::requireFreeTable);
      fabric.switches().forEach(each -> samplers(each).requireFreeTables(userEntries.flows(each)));
    }
  }

  /** The samplers of a switch; none if the fabric has no sampling. */
  public SamplerTables samplers(Switch of) {
    return SamplerTables.of(fabric, of, names(of));
  }

  /** Those for the controller. Beside Paxos it leaves the samplers' own tables to that. */
  public SamplerTables appSamplers(Switch of) {
    int first = fabric.hasPaxos() ? Sampling.FIRST_TABLE : Flow.TABLE_MAX + 1;
    return samplers(of).leaving(IntStream.rangeClosed(first, Flow.TABLE_MAX).boxed().toList());
  }

  /** The tables of the apps other than admission, ordering and forwarding. */
  public List<Integer> otherAppTables() {
    return pipeline.apps().stream()
        .filter(app -> !(pipeline.code(app) instanceof PaxosApp))
        .map(App::table)
        .toList();
  }

  /** A book without the entries of the apps that a controller runs. */
  public static FlowBook besideController(Fabric fabric, AppPipeline pipeline) {
    return new FlowBook(fabric, pipeline);
  }

  /** This book as {@link #besideController} gives it. */
  public FlowBook withoutOtherApps() {
    return besideController(fabric, pipeline);
  }

  /** True if the pipeline has apps other than admission, ordering and forwarding. */
  public boolean hasOtherApps() {
    return !otherAppTables().isEmpty();
  }

  /** The entries under {@code flows:} in the fabric file. */
  public Entries written(Switch of) {
    return new Entries(userEntries.groups(of), userEntries.flows(of), userEntries.meters(of));
  }

  public Fabric fabric() {
    return fabric;
  }

  /** The plan for the first group. */
  public FlowPlan plan() {
    return plans.getFirst();
  }

  /** The plans for all groups, in the order of the fabric's services. */
  public List<FlowPlan> plans() {
    return Collections.unmodifiableList(plans);
  }

  /** The names that flows of a switch may use, and by which they can be printed. */
  public Names names(Switch of) {
    TreeMap<String, Integer> ports = new TreeMap<>();
    ports.put("paxos", FlowPlan.PAXOS_PORT);
    for (Switch.Port port : of.ports()) {
      ports.put(Names.written(port.name()), port.number());
    }
    TreeMap<String, Long> macs = new TreeMap<>();
    for (Host host : fabric.hosts()) {
      macs.put(Names.written(host.name()), host.mac());
    }
    List<Fabric> serviceFabrics = fabric.perService();
    for (int serviceIndex = 0; serviceIndex < serviceFabrics.size(); serviceIndex++) {
      nameNodes(
          serviceFabrics.get(serviceIndex).group(),
          plans.get(serviceIndex),
          serviceIndex == 0,
          macs);
    }
    TreeMap<String, Integer> types = new TreeMap<>();
    for (EtherType type : EtherType.values()) {
      types.put(type.name(), type.code());
    }
    return new Names(ports, macs, types);
  }

  /** Nodes of the first group go by their switches' names; those of others add their group's id. */
  private static void nameNodes(
      PaxosGroup group, FlowPlan plan, boolean first, Map<String, Long> macs) {
    String of = first ? "" : "-" + group.id();
    for (String member : group.members()) {
      macs.put(Names.written(member + of), Addressing.ofNode(group.id(), plan.node(member)));
    }
    macs.put("leader" + of, Addressing.ofLeader(group.id()));
    macs.putIfAbsent("nearest-member" + of, Addressing.ofNearestMember(group.id()));
  }

  /** Everything for a switch of a fabric with one group. */
  public Entries all(Switch of, int leader, Routes routes) {
    return all(of, List.of(leader), routes);
  }

  /**
   * Everything for a switch: what is fixed, what the user added, leaders and forwarding.
   *
   * @param leaders of the groups, node ids, in the order of the fabric's services
   */
  public Entries all(Switch of, List<Integer> leaders, Routes routes) {
    return all(of, leaders, routes, initial());
  }

  /** The initial participants of each group, in the order of the fabric's services. */
  public List<Participants> initial() {
    return plans.stream().map(FlowPlan::initial).toList();
  }

  /**
   * As {@link #all(Switch, List, Routes)}.
   *
   * @param now the participants of each group, in the order of the fabric's services
   */
  public Entries all(Switch of, List<Integer> leaders, Routes routes, List<Participants> now) {
    return all(of, leaders, forwarding(of, routes, now), now);
  }

  /** As above, with the given entries of forwarding. */
  public Entries all(Switch of, List<Integer> leaders, Entries forwarding, List<Participants> now) {
    List<Flow> flows = new ArrayList<>(fixed(of, now));
    for (int serviceIndex = 0; serviceIndex < plans.size(); serviceIndex++) {
      flows.addAll(
          towardsLeader(of, serviceIndex, leaders.get(serviceIndex), now.get(serviceIndex)));
    }
    flows.addAll(forwarding.flows());
    flows.addAll(userEntries.flows(of));
    List<Group> groups = new ArrayList<>(forwarding.groups());
    groups.addAll(userEntries.groups(of));
    Entries entries = new Entries(groups, flows, userEntries.meters(of));
    List<ParsedTable> others = otherTables.get(of.name());
    return others == null ? entries : Entries.merge(of.name(), others, entries);
  }

  /** The entries with {@link FlowPlan#COOKIE_LEADER}. */
  public List<Flow> towardsLeader(Switch of, int leader) {
    return towardsLeader(of, 0, leader, plan().initial());
  }

  /** The entries with {@link FlowPlan#COOKIE_ADMISSION} and {@link FlowPlan#COOKIE_PAXOS}. */
  public List<Flow> fixed(Switch of, List<Participants> now) {
    return fixed.get(
        List.of(of.name(), List.copyOf(now)),
        () -> parse(together(plan -> plan.fixed(of, now.get(plans.indexOf(plan))))));
  }

  /**
   * The entries with the cookie {@link FlowPlan#leaderCookie} of a group's plan.
   *
   * @param serviceIndex of the group among the fabric's services
   * @param now the participants of it
   */
  public List<Flow> towardsLeader(Switch of, int serviceIndex, int leader, Participants now) {
    return towardsLeader.get(
        List.of(of.name(), serviceIndex, leader, now),
        () -> parse(plans.get(serviceIndex).towardsLeader(of, leader, now)));
  }

  /** The entries with {@link FlowPlan#COOKIE_FORWARDING}, and their groups. */
  public Entries forwarding(Switch of, Routes routes) {
    return forwarding(of, routes, initial());
  }

  /**
   * As {@link #forwarding(Switch, Routes)}.
   *
   * @param now the participants of each group, in the order of the fabric's services
   */
  public Entries forwarding(Switch of, Routes routes, List<Participants> now) {
    return forwarding.get(
        List.of(of.name(), routes.linksDown(), List.copyOf(now)),
        () -> newForwarding(of, new GroupState.Paths(routes, null), now));
  }

  /** Of the entries and groups of forwarding, those that frames to some addresses need. */
  public Entries forwarding(
      Switch of, Routes routes, List<Participants> now, Set<Long> destinations) {
    long[] sorted = destinations.stream().mapToLong(Long::longValue).sorted().toArray();
    return newForwarding(
        of, new GroupState.Paths(routes, each -> Arrays.binarySearch(sorted, each) >= 0), now);
  }

  /** The paths while all links are up. */
  public synchronized Routes routes() {
    if (allUp == null) {
      allUp = new Routes(fabric, _ -> true);
    }
    return allUp;
  }

  private Entries newForwarding(Switch of, GroupState.Paths paths, List<Participants> now) {
    List<SwitchPlan> each = new ArrayList<>();
    for (FlowPlan plan : plans) {
      each.add(plan.forwarding(of, paths, now.get(plans.indexOf(plan))));
    }
    List<Group> groups =
        each.stream()
            .flatMap(plan -> plan.groups().stream())
            .distinct()
            .map(text -> GROUPS.get(text, () -> FlowSyntax.group(text, Names.NONE)))
            .toList();
    List<String> texts = each.stream().flatMap(plan -> plan.flows().stream()).distinct().toList();
    return new Entries(groups, parse(texts));
  }

  /** The entries of all groups, without duplicates. */
  private List<String> together(Function<FlowPlan, List<String>> part) {
    LinkedHashSet<String> texts = new LinkedHashSet<>();
    plans.forEach(plan -> texts.addAll(part.apply(plan)));
    return List.copyOf(texts);
  }

  private List<Flow> parse(List<String> texts) {
    return texts.stream()
        .map(text -> FLOWS.get(text, () -> FlowSyntax.flow(text, Names.NONE)))
        .toList();
  }
}
