package io.quorate.ovs.switchprocess;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.packet.MacAddress;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.fabric.switchcontrol.FlowUpdate;
import io.quorate.hosts.site.OutsideClients;
import io.quorate.openflow.Detours;
import io.quorate.openflow.Scope;
import io.quorate.openflow.SwitchFlow;
import io.quorate.openflow.SwitchTables;
import io.quorate.ovs.controller.OpenFlowController;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.Deployment;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Computes the tables of one live switch for given leaders and link states. */
final class DesiredTables {

  private static final int PRIORITY_MAX = 65_535;

  private record Computed(
      FlowUpdate.Synchronise wanted, SamplerTables samplers, SwitchTables tables) {}

  private final Deployment live;
  private final Switch of;
  private final boolean makesRequests;
  private final boolean mayListenAsMember;
  private final FlowBook book;
  private final Detours detours;
  private final CurrentSamplers samplers;
  private final @Nullable AttachedFlows guest;
  private @Nullable Computed last;

  /** Numbers all possible detours up front, so that tags agree across restarts and processes. */
  DesiredTables(Deployment live, HostOptions hosts, Switch of, FlowBook book, Detours detours) {
    this.live = live;
    this.of = of;
    boolean hasClients = OutsideClients.declaredClient(live.fabric(), of.name()).isPresent();
    this.mayListenAsMember =
        !hasClients
            && live.fabric().hasPaxos()
            && live.fabric().group().node(of.name()) > 0
            && !live.part().isWhole();
    boolean hasViews =
        live.fabric().services().stream()
            .anyMatch(each -> each.service().delivery() == Service.Delivery.PACKETS);
    this.makesRequests = hasViews || hosts.isDeterministic() || hasClients || mayListenAsMember;
    this.book = book;
    this.detours = detours;
    this.samplers = new CurrentSamplers(live, of, book);
    this.guest =
        live instanceof AttachedFabric attached
            ? new AttachedFlows(
                live.fabric(), of, attached.routedClients(), live.portNumbers(of.name()))
            : null;
    Routes routes = new Routes(live.fabric(), _ -> true);
    List<Integer> nobody = book.plans().stream().map(plan -> 0).toList();
    for (List<Participants> now : List.of(book.initial(), everybody())) {
      detours.compile(book.all(of, nobody, routes, now).flows());
      for (int leader = 1; leader <= book.fabric().group().members().size(); leader++) {
        for (int serviceIndex = 0; serviceIndex < now.size(); serviceIndex++) {
          detours.compile(book.towardsLeader(of, serviceIndex, leader, now.get(serviceIndex)));
        }
      }
    }
  }

  /** Includes standby members, which run more programs once they join. */
  private List<Participants> everybody() {
    return book.fabric().perService().stream()
        .map(serviceFabric -> serviceFabric.group().members())
        .map(members -> new Participants(members, members))
        .toList();
  }

  /**
   * Excludes claims, the entries of a shared switch's owner, and those of the controller's apps.
   */
  Scope scope() {
    if (guest != null) {
      Scope ours = AttachedFlows.scope();
      return new Scope(
          ours.flows().and(flow -> !Claims.isClaim(flow)), ours.groups(), ours.meters());
    }
    Scope all = Scope.everything();
    Scope apps = OpenFlowController.APPS;
    SamplerTables sampling = samplers.get();
    return book.hasOtherApps()
        ? new Scope(
            all.flows()
                .and(apps.flows().negate())
                .and(flow -> !sampling.isForeign(flow.table(), flow.cookie())),
            id -> id <= book.plan().groupIdMax(),
            apps.meters().negate())
        : all;
  }

  /** Most checks find nothing new, and get the tables of the one before. */
  SwitchTables all(FlowUpdate.Synchronise wanted) {
    SamplerTables sampling = samplers.get();
    if (last == null || !last.wanted().equals(wanted) || !last.samplers().equals(sampling)) {
      last = new Computed(wanted, sampling, compute(wanted));
    }
    return last.tables();
  }

  private SwitchTables compute(FlowUpdate.Synchronise wanted) {
    SwitchTables tables =
        adapt(withRefusals(book.all(of, wanted.leaders(), wanted.routes(), wanted.participants())));
    return new SwitchTables(
        tables.groups(),
        tables.meters(),
        tables.flows().stream().map(DesiredTables::watched).toList());
  }

  /**
   * Adds an OpenFlow rule that delivers the leader's refusals of requests to a member that may
   * serve {@code --listen} clients. A refusal tells the member that a client's session has expired.
   */
  private FlowBook.Entries withRefusals(FlowBook.Entries entries) {
    if (!mayListenAsMember) {
      return entries;
    }
    PaxosGroup group = live.fabric().group();
    String mac = MacAddress.format(Addressing.ofNode(group.id(), group.node(of.name())));
    List<Flow> flows = new ArrayList<>(entries.flows());
    flows.add(
        FlowSyntax.flow(
            String.format(
                Locale.ROOT,
                "table=%s,cookie=%#x,priority=200,dl_type=%#x,dl_dst=%s,actions=run_code:%s",
                book.plan().orderingTable(),
                FlowPlan.COOKIE_PAXOS,
                EtherType.REFUSAL.code(),
                mac,
                Programs.INGRESS),
            Names.NONE));
    return new FlowBook.Entries(entries.groups(), flows, entries.meters());
  }

  /** One entry reports its removal, so that a wipe is repaired at once; not on a shared switch. */
  private static SwitchFlow watched(SwitchFlow flow) {
    return flow.cookie() == FlowPlan.COOKIE_PAXOS && flow.priority() == 0
        ? flow.reportingRemoval()
        : flow;
  }

  Claims claims(int serviceIndex) {
    return claims(live, book, serviceIndex);
  }

  static Claims claims(Deployment live, FlowBook book, int serviceIndex) {
    FlowPlan plan = book.plans().get(serviceIndex);
    int group = book.fabric().services().get(serviceIndex).group().id();
    return !live.isShared()
        ? new Claims(group, plan.orderingTable(), plan.leaderCookie())
        : new Claims(
            group,
            AttachedFlows.table(plan.orderingTable()),
            AttachedFlows.cookie(plan.leaderCookie()));
  }

  /** The entries that a redirect changes. */
  SwitchTables leaderEntries(FlowUpdate.Redirect redirect) {
    int serviceIndex = redirect.serviceIndex();
    List<Flow> flows =
        book.towardsLeader(of, serviceIndex, redirect.leader(), redirect.participants());
    long cookie = claims(serviceIndex).cookie();
    return new SwitchTables(
        List.of(),
        List.of(),
        adapt(new FlowBook.Entries(List.of(), flows)).flows().stream()
            .filter(flow -> flow.cookie() == cookie)
            .toList());
  }

  /**
   * Changes an OpenFlow rule so that a request, or the refusal of a request, can return to the
   * switch process that sent it. A leader needs that path for its own views, ticks and clients'
   * packets.
   */
  private Flow forOwnClients(Flow flow) {
    Match match = flow.match();
    long type = match.has(Field.ETH_TYPE) ? match.value(Field.ETH_TYPE) : 0;
    boolean takesRequests = type == EtherType.CLIENT.code() || type == EtherType.REFUSAL.code();
    return guest == null && makesRequests && takesRequests ? Detours.reentrant(flow) : flow;
  }

  /** Adds what only a real switch has: detours, samplers, and the marks of a shared switch. */
  private SwitchTables adapt(FlowBook.Entries entries) {
    if (guest != null && !entries.meters().isEmpty()) {
      throw BadFile.whole(
          "meter \"" + entries.meters().getFirst() + "\"",
          "is not supported on a shared switch, whose meters belong to its owner",
          "remove it");
    }
    List<Flow> flows =
        new ArrayList<>(
            samplers
                .get()
                .addTo(
                    detours.compile(entries.flows()).stream().map(this::forOwnClients).toList()));
    for (Flow back : detours.returns()) {
      // An app in table 0 must not see a frame again when it returns from a program.
      int priority = book.hasOtherApps() ? PRIORITY_MAX : back.priority();
      flows.add(new Flow(0, priority, back.cookie(), 0, 0, back.match(), back.actions()));
    }
    return SwitchTables.of(
        guest == null
            ? new FlowBook.Entries(entries.groups(), flows, entries.meters())
            : guest.of(entries.groups(), flows));
  }
}
