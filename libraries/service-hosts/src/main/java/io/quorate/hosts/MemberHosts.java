package io.quorate.hosts;

import io.quorate.fabric.Host;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.feed.FatalStepSearch;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.SnapshotGate;
import io.quorate.hosts.packetfeed.PacketFeed;
import io.quorate.hosts.site.Barrier;
import io.quorate.hosts.site.ClockReadings;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.LogRepair;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Note.Health;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.UrgentProposal;
import io.quorate.hosts.states.Retention;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.states.Shelf;
import io.quorate.hosts.stepfeed.FinishedSteps;
import io.quorate.hosts.stepfeed.Signs;
import io.quorate.hosts.stepfeed.StepFeed;
import io.quorate.hosts.stepfeed.Ticker;
import io.quorate.hosts.supervision.FatalSteps;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.HostSupervisor;
import io.quorate.hosts.supervision.ReplayWarnings;
import io.quorate.hosts.supervision.Restarts;
import io.quorate.hosts.supervision.StartingFiles;
import io.quorate.paxos.Durability;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The part of {@link ServiceHosts} that only members have: the packet log, and the local hosts. */
final class MemberHosts {

  final OrderedPackets packets;

  final SnapshotGate snapshots;
  final Restarts restarts;
  private final Site site;
  private final UrgentProposal urgent;
  private final ReplayWarnings warnings;
  private final LogRepair repair;
  private final Shelf shelf;
  private final Retention retention;
  final MemberVotes votes;
  final List<HostSupervisor> local = new ArrayList<>();

  /** These three are null unless the servers run under the log's clock. */
  private final @Nullable Ticker ticker;

  private final @Nullable FatalSteps fatal;
  private final @Nullable Barrier barrier;

  private boolean isServing = true;
  private boolean hasNamedPort;

  private boolean hasNamedOption;

  /** {@code wake} is called when the keeper has answered. */
  MemberHosts(Site site, int firstRegister, Runnable wake) {
    this.site = site;
    this.urgent = new UrgentProposal(site.output, site.patienceNs);
    this.warnings = new ReplayWarnings(site);
    boolean hasJournal = site.fabric.group().durability() != Durability.VOLATILE;
    this.packets = new OrderedPackets(site.setup, hasJournal, site.output, wake);

    this.snapshots = new SnapshotGate(packets);
    this.repair = new LogRepair(site, packets);
    this.shelf = Shelf.of(site, packets, wake);
    this.retention = new Retention(site, packets, shelf);

    HostSetup.Deterministic sources = site.setup.deterministic();
    this.ticker = sources == null ? null : new Ticker(site, urgent, sources, packets);
    int[] indexes =
        IntStream.range(0, site.hosts.size())
            .filter(index -> site.hosts.get(index).attachedTo().equals(site.switchName))
            .toArray();
    this.votes = new MemberVotes(site, packets, indexes, local);
    Signs signs = new Signs(site);
    StartingFiles starting = new StartingFiles(site, packets.log, shelf.files());
    for (int index : indexes) {
      HostRegisters registers =
          new HostRegisters(site.output, firstRegister + index * HostRegisters.COUNT);
      Seat seat = votes.newSeat(index, registers);
      Feed feed = site.isStepped ? new StepFeed(seat, signs) : new PacketFeed(seat);
      local.add(new HostSupervisor(feed, warnings, shelf, starting, wake));
    }
    this.restarts = new Restarts(site, packets, urgent, shelf, starting, local);
    List<HostRegisters> all = local.stream().map(each -> each.feed.registers).toList();
    this.barrier = sources == null ? null : new Barrier(site, urgent, sources, packets.log);
    this.fatal =
        barrier == null
            ? null
            : new FatalSteps(
                site,
                urgent,
                packets,
                new FinishedSteps(packets.log, barrier, all),
                votes.digests,
                local);
  }

  void delivered(LogEntry.Position position, boolean isLast, byte[] value) {

    packets.delivered(position, isLast, value);
    if (barrier != null) {
      barrier.delivered(position, value);
      urgent.delivered(value);
    }
  }

  void serve(boolean on) {
    isServing = on;
  }

  /** Returns when to call again. */
  long pump() {
    for (HostSupervisor each : local) {
      each.feed.checkSender();
    }
    urgent.pump();
    snapshots.pump();
    long dueNs = packets.merge() ? site.nowNs() : repair.pump();
    shelf.states().dropBeforeBase();
    dueNs = Math.min(dueNs, restarts.pump(isServing));
    if (fatal != null) {
      dueNs = Math.min(dueNs, fatal.pump(isServing));
    }
    if (barrier != null && isServing) {
      dueNs = Math.min(dueNs, barrier.pump());
    }
    if (isServing && conflict().isEmpty()) {
      dueNs = Math.min(dueNs, feed());
    }
    if (!hasNamedOption && (packets.hasOtherOption() || !conflict().isEmpty())) {
      hasNamedOption = true;
      String lost = "requests are dropped because the switches differ in --deterministic";
      String what = conflict().isEmpty() ? lost : site.switchName + " feeds no host: " + conflict();
      site.note(
          HostEvent.Kind.OPTION_DIFFERS,
          "",
          what + "; start all machines alike, and with new logs to change the option");
    }
    if (!usesStates()) {
      shelf.states().deleteUnused();
    }
    dueNs = Math.min(dueNs, votes.pump());
    shelf.files().deleteUnused(doServersWork());
    retention.pump(!local.isEmpty(), isHeldUp());
    dueNs = Math.min(dueNs, copyStates());
    return packets.sync.hasWork() ? site.nowNs() : dueNs;
  }

  /**
   * True if the data files from which all servers last restarted are known to work: a local server
   * has started from the files and caught up. A member that runs no server assumes that they work.
   */
  private boolean doServersWork() {
    for (HostSupervisor each : local) {
      if (each.hasCaughtUp() && each.feed.base() == packets.log.base()) {
        return true;
      }
    }
    return local.isEmpty() || !isServing;
  }

  private boolean isHeldUp() {
    for (HostSupervisor each : local) {
      if (each.feed.awaitsLateReply()) {
        return true;
      }
    }
    return fatal != null && fatal.reports.isHalted();
  }

  private long feed() {
    long dueNs = Long.MAX_VALUE;
    long tickNs = Long.MAX_VALUE;
    Health health = health();
    for (HostSupervisor each : local) {
      dueNs = Math.min(dueNs, each.pump(!usesStates(), health));
      if (each.feed instanceof StepFeed steps && each.isVoting()) {
        tickNs = Math.min(tickNs, steps.tickNs());
      }
    }
    return ticker == null ? dueNs : Math.min(dueNs, ticker.pump(tickNs));
  }

  /** Why the local servers cannot be fed this log; empty if they can. */
  private String conflict() {
    LogEntry.Clock clock = packets.log.clock();
    HostSetup.Deterministic sources = site.setup.deterministic();
    if (clock != null && sources != null && clock.revision() > sources.revision()) {
      return "the packet log has revision %s, but this machine runs only revision %s"
          .formatted(clock.revision(), sources.revision());
    }
    if (packets.log.requests() == 0 || site.isStepped == (clock != null)) {
      return "";
    }
    return site.isStepped
        ? "it has --deterministic, but the packet log was begun without"
        : "it lacks --deterministic, with which the packet log was begun";
  }

  private long copyStates() {
    boolean isAwaited = false;
    boolean savesItself = false;
    boolean isUnchecked = false;
    boolean wantsFresh = false;
    for (HostSupervisor each : local) {
      isAwaited |= isServing && each.awaitsState();
      savesItself |= isServing && each.isWorking() && each.doubt().isEmpty();
      isUnchecked |= isServing && !each.doubt().isEmpty();
      wantsFresh |= isServing && each.isWorking() && each.shortcut.isWanted();
    }
    return shelf.copy().pump(isAwaited, savesItself, isUnchecked, wantsFresh);
  }

  private Health health() {
    Health worst = Health.FINE;
    for (HostSupervisor each : local) {
      Health own = each.health();
      worst = isServing && own.compareTo(worst) > 0 ? own : worst;
    }
    return worst;
  }

  private boolean usesStates() {
    for (HostSupervisor each : local) {
      if (each.usesStates()) {
        return true;
      }
    }
    return false;
  }

  /** Takes an intact datagram from the service's port. */
  void replied(byte[] frame, int ip, int udp) {
    HostSupervisor from = at(Ipv4.source(frame, ip));
    if (from == null) {
      site.output.count(Count.BAD_REPLY);
      return;
    }
    from.feed.received(frame, ip, udp, from.isFed());
  }

  private @Nullable HostSupervisor at(int ipv4) {
    for (HostSupervisor each : local) {
      if (each.host.ipv4() == ipv4) {
        return each;
      }
    }
    return null;
  }

  /** Takes a datagram that no client will get. */
  void sentFromOtherPort(int address, int port) {
    site.output.count(Count.OTHER_PORT);
    HostSupervisor from = at(address);
    if (from != null) {
      from.feed.countDatagram();
    }
    if (from != null && !hasNamedPort) {
      hasNamedPort = true;
      site.note(
          HostEvent.Kind.OTHER_PORT,
          "",
          "%s has sent a datagram from port %s, which is dropped: only replies from the service's port %s reach clients"
              .formatted(from.host.name(), port, site.fabric.service().udpPort()));
    }
  }

  /** False if the note is not one for a member, or its sender cannot have sent it. */
  boolean take(int node, Note note) {
    boolean isPeer = node >= 1 && node <= site.members && node != site.node;
    switch (note) {
      case Note.EndWanted wanted -> {
        return nameEnd(wanted);
      }
      case Note.RefeedFails _ -> warnings.failure().heard();
      case Note.KeepsFiles _ -> warnings.keptFiles().heard();
      case Note.LogWanted wanted when isPeer -> repair.serve(node, wanted);
      case Note.LogPart part when isPeer -> repair.take(node, part);
      case Note.StateWanted wanted when isPeer ->
          shelf
              .copy()
              .serve(
                  node,
                  wanted,
                  isServing
                      && local.stream().anyMatch(each -> each.isFit() && each.doubt().isEmpty()));
      case Note.FilesWanted wanted when isPeer -> shelf.copy().serve(node, wanted);
      case Note.Restarting restarting when isPeer -> restarts.take(restarting);
      case Note.StatePart part when isPeer -> shelf.copy().take(node, part);
      case Note.TurnWanted wanted when isPeer -> shelf.turns().answer(node, wanted, health());
      case Note.Turn turn when isPeer -> shelf.turns().take(node, turn);
      case Note.Trouble trouble when isPeer && fatal != null -> fatal.reports.take(node, trouble);
      default -> {
        return votes.take(node, note);
      }
    }
    return true;
  }

  private boolean nameEnd(Note.EndWanted wanted) {
    Host client = site.client(wanted.client());
    if (client == null || barrier == null) {
      return false;
    }
    long socket = Request.socket(client.ipv4(), 0);
    barrier.then(
        client.ipv4(),
        () ->
            site.output.toEdge(
                client, socket, 0, new Note.End(wanted.question(), packets.log.end()).encode()));
    return true;
  }

  void doubt() {
    local.forEach(each -> each.feed.doubt());
  }

  boolean isWaiting() {
    for (HostSupervisor each : local) {
      if (isServing && each.feed.port.isFull()) {
        return true;
      }
    }
    return false;
  }

  List<HostStatus> status() {
    return local.stream().map(each -> each.status(isServing, conflict())).toList();
  }

  LogStatus logStatus() {
    PacketLog log = packets.log;
    SavedStates.State origin = shelf.states().origin();
    long steps = origin == null ? 0 : Math.max(0, log.requests() - origin.requests());
    long stepNs = local.stream().mapToLong(each -> each.shortcut.requestNs()).max().orElse(0);
    HostSupervisor halted =
        local.stream().filter(each -> isServing && haltedAt(each) != null).findFirst().orElse(null);
    Request step = halted == null ? null : haltedAt(halted);
    return new LogStatus(
        log.end() - log.start(),
        shelf.states().bytes() + shelf.files().bytes(),
        origin != null && shelf.files().has(log.base()),
        steps,
        steps * stepNs,
        packets.isDiskFull(),
        packets.rulings.skipped(),
        halted == null || step == null ? "" : halt(halted, step),
        step == null ? 0 : step.number(),
        halted == null || fatal == null ? null : fatal.stanceOn(halted),
        restarts.status(),
        local.stream().anyMatch(HostSupervisor::hasFailedToSave),
        local.stream().map(HostSupervisor::doubt).filter(each -> !each.isEmpty()).toList(),
        ClockReadings.warning(site, log.clock()),
        log.end() - Math.max(log.start(), log.base()));
  }

  private @Nullable Request haltedAt(HostSupervisor host) {
    Request ended = host.feed.fatalSearch.fatal();
    return ended == null || ended.offset() < packets.log.base() ? host.hangsAt() : ended;
  }

  private String halt(HostSupervisor host, Request step) {
    FatalStepSearch search = host.feed.fatalSearch;
    return "%s. %s; see %s"
        .formatted(
            search.fatal() == null
                ? host.describeHang(step)
                : search.describe(step, search.hasHung()),
            fatal == null
                ? "Only a fabric with --deterministic can skip a request"
                : fatal.stanceOn(host).advice,
            FatalSteps.HELP);
  }

  boolean skip() {
    return fatal != null && fatal.force();
  }

  boolean resync(String name) {
    return command(name, HostSupervisor::resync);
  }

  boolean trust(String name) {
    return command(name, HostSupervisor::trust);
  }

  private boolean command(String name, Consumer<HostSupervisor> command) {
    List<HostSupervisor> named = local.stream().filter(e -> e.host.name().equals(name)).toList();
    named.forEach(command);
    return !named.isEmpty();
  }

  void distrust() {
    local.forEach(HostSupervisor::distrust);

    if (fatal != null) {
      fatal.finished.distrust();
    }
  }
}
