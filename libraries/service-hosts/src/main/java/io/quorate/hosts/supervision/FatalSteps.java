package io.quorate.hosts.supervision;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.feed.FatalStepSearch;
import io.quorate.hosts.log.Consents;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Ruling;
import io.quorate.hosts.log.Rulings;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.Stance;
import io.quorate.hosts.site.UrgentProposal;
import io.quorate.hosts.stepfeed.FinishedSteps;
import io.quorate.hosts.stepfeed.StepFeed;
import io.quorate.hosts.stream.Segment;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a service in deterministic mode skip a step (a request or clock tick) that makes its servers
 * crash or hang.
 *
 * <ol>
 *   <li>Each member {@linkplain FatalStepSearch finds} the step at which its hosts fail, and tells
 *       the other members.
 *   <li>When most hosts fail at one step, each member {@linkplain Consents agrees} to skip the
 *       step, unless one of its servers has ever finished that step.
 *   <li>If all members agree, no client can have the step's reply. Paxos then orders a {@linkplain
 *       Ruling decision} to skip the step.
 *   <li>If a server finishes the step after all, its member proposes the opposite decision, and
 *       holds the reply back until it knows which decision was ordered first.
 * </ol>
 *
 * <p>A log entry that batches several segments or datagrams is skipped in the same way. The
 * client's switch then submits each part alone, so that a second search finds the fatal part.
 */
public final class FatalSteps {

  public static final String HELP = "docs/run/operate.md#a-request-that-ends-the-server";

  public final FinishedSteps finished;
  public final FatalStepReports reports;

  private final Site site;
  private final UrgentProposal urgent;
  private final PacketLog log;
  private final Rulings rulings;
  private final Consents consents;
  private final ReplyDigests digests;
  private final List<HostSupervisor> local;

  private boolean hasSettled;
  private long roundNs = Long.MIN_VALUE;

  /**
   * The operator lets a step in this range be skipped, until the next ruling or the end of the
   * trouble.
   */
  private long forcedFrom = Long.MAX_VALUE;

  private long forcedUpTo;

  public FatalSteps(
      Site site,
      UrgentProposal urgent,
      OrderedPackets packets,
      FinishedSteps finished,
      ReplyDigests digests,
      List<HostSupervisor> local) {
    this.site = site;
    this.urgent = urgent;
    this.log = packets.log;
    this.rulings = packets.rulings;
    this.consents = packets.consents;
    this.finished = finished;
    this.digests = digests;
    this.local = local;
    this.reports = new FatalStepReports(site);
  }

  /** Call before the hosts are fed. Returns when to call again. */
  public long pump(boolean isServing) {
    applyRulings();
    finished.pump();
    if (!(isServing && hasFailingHost()) && !reports.isOpen() && consents.survived() == 0) {
      forcedFrom = Long.MAX_VALUE;
      return Long.MAX_VALUE;
    }
    if (site.nowNs() >= roundNs) {
      roundNs = site.nowNs() + site.patienceNs / 2;
      List<HostSupervisor> fed =
          local.stream().filter(each -> isServing && !each.isStranded(reports.finished())).toList();
      local.forEach(this::searchRuling);
      tellOthers(fed);
      fed.forEach(this::endHang);
      proposeRuling(fed);
    }
    return roundNs;
  }

  private boolean hasFailingHost() {
    for (HostSupervisor each : local) {
      if (each.fatalSearch.fatalStep() > 0 || each.hangs()) {
        return true;
      }
    }
    return false;
  }

  // ---------------------------------------------------------------- before a ruling

  private void searchRuling(HostSupervisor host) {
    Request step = host.fatalSearch.fatal() == null ? host.hangsAt() : host.fatalSearch.fatal();
    if (step != null) {
      rulings.searchFrom(step.offset());
    }
  }

  private void tellOthers(List<HostSupervisor> fed) {
    long fatal = fed.stream().mapToLong(each -> each.fatalSearch.fatalStep()).max().orElse(0);
    long candidate = reports.candidate(this::isForced);
    Note.Trouble own =
        new Note.Trouble(
            fed.size(),
            (int) fed.stream().filter(HostSupervisor::hangs).count(),
            (int)
                fed.stream()
                    .filter(each -> fatal > 0 && each.fatalSearch.fatalStep() == fatal)
                    .count(),
            fatal,
            finished.surely(),
            candidate,
            candidate == 0 ? Stance.UNDECIDED : stance(candidate, fed));
    reports.take(site.node, own);
    site.toOtherMembers(own);
  }

  private Stance stance(long step, List<HostSupervisor> fed) {
    Ruling ruling = rulings.on(step);
    if (isFinished(step) || (ruling != null && !ruling.isSkip())) {
      return Stance.FINISHED;
    }
    List<FatalStepSearch> failed =
        fed.stream()
            .map(each -> each.fatalSearch)
            .filter(each -> each.fatalStep() == step)
            .toList();
    if (ruling != null || !failed.stream().allMatch(each -> canSkip(each.fatal()))) {
      return failed.isEmpty() ? Stance.UNDECIDED : Stance.USELESS;
    }
    if (!isForced(step) && !consents.has(step)) {
      if (failed.stream().anyMatch(FatalStepSearch::followsManySkips)) {
        return Stance.TOO_MANY;
      } else if (step <= finished.perhaps()) {
        return Stance.UNSURE;
      } else if (!site.setup.upkeep().skips()
          && failed.stream().noneMatch(each -> each.fatal() != null && each.fatal().isJoined())) {
        return Stance.TURNED_OFF;
      } else if (fed.stream().anyMatch(each -> each.mayYetFinish(step))) {
        return Stance.UNDECIDED;
      }
    }
    return consents.give(step) ? Stance.CONSENTS : Stance.UNDECIDED;
  }

  private boolean isFinished(long step) {
    return finished.surely() >= step || digests.merged(step).source() != ReplyDigest.Source.NOBODY;
  }

  /** The log would bring any other step again, in the next tick or heartbeat. */
  private static boolean canSkip(@Nullable Request step) {
    return step != null
        && !step.isTick()
        && (step.segment() == null || step.is(Segment.Kind.OPEN) || step.is(Segment.Kind.DATA));
  }

  /** A step that some server has finished is only slow, and gets all the time that it needs. */
  private void endHang(HostSupervisor host) {
    Request step = host.hangsAt();
    boolean isAgreed =
        site.setup.upkeep().skips() && reports.doMostHang() && !reports.isAnyAbsent();
    if (step != null
        && reports.finished() < host.feed.lastSent()
        && ((host.feed.lastSent() >= forcedFrom && step.number() <= forcedUpTo)
            || (isAgreed && host.feed.lastSent() > finished.perhaps()))) {
      host.endHang(step);
    }
  }

  private void proposeRuling(List<HostSupervisor> fed) {
    if (consents.survived() > 0) {
      var _ = urgent.propose(Ruling.keep(consents.survived()).encode());
      return;
    }
    for (HostSupervisor each : fed) {
      Request fatal = each.fatalSearch.fatal();
      if (fatal != null && stanceOfAll(fatal.number()) == Stance.CONSENTS) {
        var _ =
            urgent.propose(Ruling.skip(fatal, Math.max(fatal.number(), log.requests())).encode());
        return;
      }
    }
  }

  private Stance stanceOfAll(long step) {
    Stance gravest = reports.stanceOn(step);
    boolean lacksMember = !isForced(step) && reports.isAnyAbsent();
    return lacksMember && gravest.compareTo(Stance.ABSENT) < 0 ? Stance.ABSENT : gravest;
  }

  // ---------------------------------------------------------------- after a ruling

  private void applyRulings() {
    for (Ruling ruling = rulings.pollNew(); ruling != null; ruling = rulings.pollNew()) {
      apply(ruling);
    }
    if (!hasSettled) { // The former process may have died between a ruling and its effects.
      hasSettled = true;
      consents.all().stream().map(rulings::on).filter(Objects::nonNull).forEach(this::apply);
    }
  }

  private void apply(Ruling ruling) {
    forcedFrom = Long.MAX_VALUE;
    if (ruling.isSkip()) {
      local.stream()
          .map(each -> each.fatalSearch.fatal())
          .filter(fatal -> fatal != null && fatal.number() == ruling.step())
          .findFirst()
          .ifPresent(this::announce);
      local.forEach(each -> each.skipped(ruling.step()));
    }
    consents.release(ruling.step());
  }

  private void announce(Request skipped) {
    if (skipped.isJoined()) {
      site.note(
          HostEvent.Kind.FATAL,
          "",
          "the servers get the parts of request "
              + skipped.number()
              + " one at a time, to find the fatal part"
              + (skipped.isOfUdp()
                  ? "; these datagrams are lost if their clients' switch is away or has restarted"
                  : ""));
      return;
    }
    site.note(HostEvent.Kind.SKIPPED, "", "the service goes on without " + skipped.describe());
    Segment segment = skipped.segment();
    Host client = site.client(Request.address(skipped.socket()));
    if (segment != null && client != null) {
      site.output.toEdge(
          client, skipped.socket(), 0, new Note.Skipped(segment.connection()).encode());
    }
  }

  // ---------------------------------------------------------------- for the operator

  /**
   * Lets the present fatal request be skipped unless it is known to be finished; false if there is
   * none.
   */
  public boolean force() {
    long fatal = reports.candidate(_ -> true);
    if (fatal > reports.finished()) {
      forcedFrom = fatal;
      forcedUpTo = fatal;
    } else if (reports.isOpen() && reports.doManyHang()) {
      // Any of the steps under way may be the one.
      forcedFrom = reports.finished() + 1;
      forcedUpTo = reports.finished() + StepFeed.REPLAY_WINDOW;
    }
    return reports.isOpen();
  }

  private boolean isForced(long step) {
    return step >= forcedFrom && step <= forcedUpTo;
  }

  /** What will happen, or what to do, about a host that fails at a step. */
  public Stance stanceOn(HostSupervisor host) {
    boolean isFatal = host.fatalSearch.fatalStep() > 0;
    long step = isFatal ? host.fatalSearch.fatalStep() : host.feed.lastSent();
    Stance stance = stanceOfAll(step);
    if (!isFatal && stance == Stance.UNDECIDED) {
      stance =
          !site.setup.upkeep().skips()
              ? Stance.TURNED_OFF
              : step <= finished.perhaps() ? Stance.UNSURE : stance;
    }
    return stance;
  }
}
