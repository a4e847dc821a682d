package io.quorate.fabric.plan;

import io.quorate.base.file.Entry;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.LinkPorts;
import io.quorate.fabric.Switch;
import io.quorate.fabric.apps.SwitchApps;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.AppPipeline;
import io.quorate.fabric.switchapp.Snapshot;
import io.quorate.fabric.switchapp.Table;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Runs the apps admission, ordering and forwarding for one Paxos group. Each entry carries a cookie
 * that names its part, so that one part can be replaced.
 */
public final class FlowPlan {

  /** Cookie of the entries of admission. */
  public static final long COOKIE_ADMISSION = 0x10;

  /** Cookie of the entries of ordering that do not depend on the leader. */
  public static final long COOKIE_PAXOS = 0x11;

  /**
   * Cookie of the entries that point client packets to the leader of the first group; for those of
   * a further one, see {@link #leaderCookie}.
   */
  public static final long COOKIE_LEADER = 0x12;

  /** Cookie of the entries of forwarding. */
  public static final long COOKIE_FORWARDING = 0x13;

  /**
   * Cookie of entries that only a real switch has: they handle frames that return from the process
   * that runs its programs.
   */
  public static final long COOKIE_RETURN = 0x14;

  /** Port by which frames of a switch's own programs enter its pipeline. */
  public static final int PAXOS_PORT = LinkPorts.PAXOS_PORT;

  /** About as many forwarding entries and groups as the simulator makes in a few milliseconds. */
  private static final int WHOLE_ENTRIES_MAX = 5_000;

  private static final int COOKIE_PLACE_SHIFT = 8;
  private static final String NEEDED =
      "a fabric with Paxos needs admission, ordering and forwarding, in this order";

  private final Fabric fabric;
  private final int serviceIndex;
  private final AppPipeline pipeline;
  private final List<String> edges;
  private final App admission;
  private final App ordering;
  private final App forwarding;

  /** The plan for the first group. */
  public FlowPlan(Fabric fabric) {
    this(fabric, 0, PaxosApps.addTo(SwitchApps.shipped()).load(fabric.apps()));
  }

  /**
   * @param fabric the description, checked, as one of its services has it
   * @param serviceIndex of that service in the fabric's list
   */
  FlowPlan(Fabric fabric, int serviceIndex, AppPipeline pipeline) {
    this.fabric = fabric;
    this.serviceIndex = serviceIndex;
    this.pipeline = pipeline;
    this.edges = SteeringEdges.of(fabric);
    this.admission = only(pipeline, AdmissionApp.NAME);
    this.ordering = only(pipeline, OrderingApp.NAME);
    this.forwarding = only(pipeline, ForwardingApp.NAME);
    requirePath(pipeline.apps().getFirst(), admission);
    requirePath(admission, ordering);
    requirePath(ordering, forwarding);
    if (fabric.hasNetwork() && AdmissionApp.networkApp(fabric, admission.gotos()).isEmpty()) {
      throw admission
          .place()
          .bad(
              "no app gets the frames of ordinary hosts",
              "add one to the gotos of "
                  + Entry.quoted(admission.name())
                  + ", like \"goto: [ordering, forwarding, classifier]\"");
    }
  }

  private static App only(AppPipeline pipeline, String kind) {
    List<App> found =
        pipeline.apps().stream().filter(app -> app.kind().equalsIgnoreCase(kind)).toList();
    if (found.size() != 1) {
      throw (found.isEmpty() ? pipeline.apps().getFirst() : found.getLast())
          .place()
          .bad(
              "the pipeline has "
                  + (found.isEmpty() ? "no" : "a second")
                  + " app "
                  + Entry.quoted(kind),
              NEEDED);
    }
    return found.getFirst();
  }

  private void requirePath(App from, App to) {
    Set<String> reached = new LinkedHashSet<>(List.of(from.name()));
    for (App app : pipeline.apps()) {
      if (reached.contains(app.name())) {
        reached.addAll(app.gotos());
      }
    }
    if (!reached.contains(to.name())) {
      throw from.place()
          .bad(
              "no goto leads from " + Entry.quoted(from.name()) + " to " + Entry.quoted(to.name()),
              NEEDED);
    }
  }

  /** Cookie of the entries that depend on who leads this plan's group. */
  public long leaderCookie() {
    return COOKIE_LEADER | (long) serviceIndex << COOKIE_PLACE_SHIFT;
  }

  /** The table of those entries. */
  public int orderingTable() {
    return ordering.table();
  }

  /** True if simulated switches get only those forwarding entries that their frames need. */
  public static boolean isLarge(Fabric fabric) {
    int switches = fabric.switches().size();
    return switches * (switches + fabric.hosts().size()) > WHOLE_ENTRIES_MAX;
  }

  /** The table of forwarding. */
  public int forwardingTable() {
    return forwarding.table();
  }

  /** The {@link SteeringEdges} of this plan's group. */
  public List<String> edges() {
    return edges;
  }

  /** True if generated entries may have the cookie. */
  static boolean isOurs(long cookie) {
    long part = cookie & ((1L << COOKIE_PLACE_SHIFT) - 1);
    boolean further = (cookie ^ part) > 0 && cookie >>> (2 * COOKIE_PLACE_SHIFT) == 0;
    return further ? part == COOKIE_LEADER : cookie >= COOKIE_ADMISSION && cookie <= COOKIE_RETURN;
  }

  /** Node id of the switch in the Paxos group; 0 if it is not a member. */
  public int node(String switchName) {
    return fabric.group().members().indexOf(switchName) + 1;
  }

  /** Generated groups have ids from 1 to this. */
  public long groupIdMax() {
    return fabric.switches().size();
  }

  /** Of a group that has just been started. */
  Participants initial() {
    return Participants.initial(fabric.group());
  }

  /** The entries of admission and ordering that do not depend on the leader. */
  public List<String> fixed(Switch of, Participants now) {
    Snapshot snapshot = Snapshot.of(pipeline, fabric, fabric::links, group(now, 0));
    return Stream.of(admission, ordering)
        .flatMap(app -> texts(snapshot.table(app, of.name()), false).stream())
        .toList();
  }

  /** For a group that has just been started. */
  public List<String> fixed(Switch of) {
    return fixed(of, initial());
  }

  /**
   * The entries of ordering that send client packets to the leader.
   *
   * @param leader node id of the leader that this switch trusts; 0 for none
   */
  public List<String> towardsLeader(Switch of, int leader, Participants now) {
    Snapshot snapshot = Snapshot.of(pipeline, fabric, fabric::links, group(now, leader));
    return texts(snapshot.table(ordering, of.name()), true);
  }

  /** As above, for a group that has just been started. */
  public List<String> towardsLeader(Switch of, int leader) {
    return towardsLeader(of, leader, initial());
  }

  /** The entries and groups of forwarding, for a group that has just been started. */
  public SwitchPlan forwarding(Switch of, Routes routes) {
    return forwarding(of, routes, initial());
  }

  /** The entries and groups of forwarding, for the links that are up. */
  public SwitchPlan forwarding(Switch of, Routes routes, Participants now) {
    return forwarding(of, new GroupState.Paths(routes, null), now);
  }

  SwitchPlan forwarding(Switch of, GroupState.Paths paths, Participants now) {
    Snapshot snapshot = Snapshot.of(pipeline, fabric, fabric::links, group(now, 0), paths);
    Table table = snapshot.table(forwarding, of.name());
    return new SwitchPlan(table.groups(), texts(table, false));
  }

  private GroupState group(Participants now, int leader) {
    return new GroupState(fabric, now, edges, leader, leaderCookie());
  }

  private List<String> texts(Table table, boolean ofLeader) {
    return table.lines().stream()
        .filter(line -> (line.cookie() == leaderCookie()) == ofLeader)
        .map(Table.Line::text)
        .toList();
  }
}
