package io.quorate.fabric.hosts.views;

import io.quorate.fabric.hosts.driver.HostEvent;
import io.quorate.fabric.hosts.log.LogEntry;
import io.quorate.fabric.hosts.log.OrderedPackets;
import io.quorate.fabric.hosts.log.PacketLog;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.log.Views;
import io.quorate.fabric.hosts.site.HostReport;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.site.Site;
import io.quorate.paxos.Configuration;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Proposes a member's changes of the view.
 *
 * <pre>
 *   all hosts ── too few keep up ──► seal ── a server has passed its audit ──► one host
 *       ▲                             │ ▲                                       │  │
 *       ├─────── most keep up ────────┘ └────────── that host fails ────────────┘  │
 *       └─────── most keep up ─────────────────────────────────────────────────────┘
 * </pre>
 */
public final class ViewChanges {
  private static final int PROPOSALS_PER_PATIENCE = 10;

  /** A server that cannot show a reply waits so long for other hosts, and then replays the log. */
  private static final int REPLAY_PATIENCES = 10;

  public final RollCall roll;

  private final Site site;
  private final PacketLog log;
  private final Views views;
  private final List<Seat> seats;

  /** The configuration that is in force, and the view of all hosts that it asks for. */
  private Configuration group;

  private View all = View.FIRST;
  private View view = View.FIRST;
  private long viewNs;

  /** When an edge has reported that too few hosts vote; the longest if that is over. */
  private long alarmNs = Long.MAX_VALUE;

  private Note.Overdue alarm = new Note.Overdue(0, 0, false);

  /** True if this member has proposed the seal, so that its host can vote alone. */
  private boolean isCandidate;

  /** Since when no host serves, as far as this member knows. */
  private long unservedNs = Long.MAX_VALUE;

  /** The latest proposal, where the log ended then, and when it may be repeated. */
  private byte[] proposed = {};

  private long proposedAt;
  private long proposalNs;

  public ViewChanges(Site site, OrderedPackets packets, List<Seat> seats) {
    this.site = site;
    this.log = packets.log;
    this.views = packets.views;
    this.seats = seats;
    this.roll = new RollCall(site, packets.log);
    this.group = site.fabric.group().initial();
    follow(views.latest());
  }

  public void configure(Configuration inForce) {
    group = inForce;
    all = site.allOf(inForce);
  }

  private void follow(View next) {
    view = next;
    viewNs = site.nowNs();
    alarmNs = Long.MAX_VALUE;
    isCandidate &= next.isSeal();
    roll.begin(next.since());
  }

  public void take(Note.Overdue note) {
    if (view.isAll() && note.request() >= view.from()) {
      alarm = note;
      if (alarmNs == Long.MAX_VALUE) {
        alarmNs = site.nowNs();
        roll.begin(note.request() + 1);
      }
    }
  }

  /** Returns when to call again. */
  public long pump() {
    if (views.latest().since() != view.since()) {
      follow(views.latest());
      announce();
    }
    if (!site.isByMajority() || site.isUnchecked) {
      return Long.MAX_VALUE;
    }
    long greetNs = roll.greet(group);
    boolean isCalm = view.isAll() && !isOutdated() && alarmNs == Long.MAX_VALUE && !isAnyHeld();
    if (isCalm || !group.isLearner(site.node)) {
      unservedNs = Long.MAX_VALUE;
      return greetNs;
    }
    long dueNs = Math.min(greetNs, roll.call());
    boolean isServed = view.isAll() ? leaveAll() : view.isSeal() ? leaveSeal() : leaveAlone();
    unservedNs = isServed ? Long.MAX_VALUE : Math.min(unservedNs, site.nowNs());
    return proposalNs > site.nowNs() ? Math.min(dueNs, proposalNs) : dueNs;
  }

  /** True if a switch with hosts has joined or left the group since this view began. */
  private boolean isOutdated() {
    return view.members() != all.members() && doAllRead();
  }

  private boolean isAnyHeld() {
    for (Seat each : seats) {
      if (each.isHeld()) {
        return true;
      }
    }
    return false;
  }

  /** Each of these three returns false while no host serves. */
  private boolean leaveAll() {
    if (isOutdated() && site.sizeOf(all) > 1) {
      propose(View.ALL, 0);
      return true;
    } else if (isOutdated()) {
      var _ = proposeSeal(true);
      return false;
    }
    if (seats.stream().anyMatch(this::awaitsSeal)) {
      propose(View.SEAL, 0);
    }
    if (alarmNs == Long.MAX_VALUE || !roll.isComplete(alarmNs)) {
      return true;
    }
    // Hosts that keep up may still lose their replies.
    boolean mayHelp =
        alarm.isRepeated()
            && seats.stream().anyMatch(each -> !each.replyTo(alarm.request()).isEmpty());
    boolean doMostKeepUp = doMostKeepUp();
    if (!proposeSeal(mayHelp || !doMostKeepUp) && (doMostKeepUp || isNoneWorking())) {
      alarmNs = Long.MAX_VALUE;
    }
    return alarmNs == Long.MAX_VALUE;
  }

  /** False while a local host's report is late, because the edge does not repeat its alarm. */
  private boolean isNoneWorking() {
    return seats.stream()
        .map(each -> roll.of(each.host))
        .allMatch(report -> report != null && !report.isWorking());
  }

  /** True if a server waits for requests that the host which voted alone does not finish. */
  private boolean awaitsSeal(Seat seat) {
    long end = seat.heldAt() < 0 ? 0 : views.endOfAlone(seat.heldAt());
    HostReport former = end == 0 ? null : roll.of(views.at(end - 1).host());
    return former != null && former.done() < end;
  }

  private boolean leaveSeal() {
    boolean doMostKeepUp = doMostKeepUp();
    if (isCandidate || (!doMostKeepUp && isOlder(0.5))) {
      for (Seat each : working().toList()) {
        if (each.audit.hasPassed(view.since()) && each.isClean()) {
          propose(each.host, each.firstOpen(view));
          return false;
        }
      }
    }
    if (doMostKeepUp && isOlder(1)) {
      propose(View.ALL, 0);
    }
    return false;
  }

  private boolean leaveAlone() {
    boolean serves = roll.keepsUp(view.host()) || !isOlder(1);
    if (doMostKeepUp() && isOlder(2)) {
      propose(View.ALL, 0);
    } else {
      var _ = proposeSeal(!serves);
    }
    return serves;
  }

  /** A single host needs an audit, so it never makes a view of all hosts. */
  private boolean doMostKeepUp() {
    View next = view.isAll() ? view : all;
    return roll.doMostKeepUp(next) && (view.isAll() || site.sizeOf(next) > 1);
  }

  private boolean isOlder(double patiences) {
    return site.nowNs() - viewNs >= patiences * site.patienceNs;
  }

  private Stream<Seat> working() {
    return seats.stream().filter(each -> roll.keepsUp(each.host));
  }

  /** True if a local host might vote alone, and the seal is proposed for that. */
  private boolean proposeSeal(boolean isNeeded) {
    isCandidate = isNeeded && doAllRead() && working().anyMatch(Seat::isClean);
    if (isCandidate) {
      propose(View.SEAL, 0);
    }
    return isCandidate;
  }

  private boolean doAllRead() {
    return roll.doAllRead || view.since() > 0;
  }

  private void propose(int next, long from) {
    byte[] proposal = view.proposal(next, from, next == View.ALL ? all.members() : 0);
    // A member that the group has left behind would repeat an outdated proposal for ever.
    boolean isLeftBehind =
        log.end() == proposedAt && roll.fresh().anyMatch(each -> each.logEnd() > proposedAt);
    if ((site.nowNs() >= proposalNs && !isLeftBehind) || !Arrays.equals(proposal, proposed)) {
      proposed = proposal;
      proposedAt = log.end();
      proposalNs = site.nowNs() + site.patienceNs / PROPOSALS_PER_PATIENCE;
      var _ = site.output.propose(proposal);
    }
  }

  /**
   * True if only a replay can give this server its vote back, or let it vote alone while the
   * service waits. The last original is not given up for that.
   */
  public boolean needsReplay(Seat seat) {
    if (seat.audit.isBarredFor(REPLAY_PATIENCES)) { // Of barred originals, the first one stays.
      return mayReplay(seat, each -> each.isWorking() || each.voter().host() < seat.host);
    }
    return unservedNs <= site.nowNs() - REPLAY_PATIENCES * site.patienceNs
        && doAllRead()
        && seat.audit.unshown() > 0
        && roll.keepsUp(seat.host)
        && mayReplay(seat, each -> !roll.keepsUp(each.voter().host()));
  }

  private boolean mayReplay(Seat seat, Predicate<HostReport> isSpare) {
    return !seat.voter().isOriginal()
        || roll.fresh().filter(HostReport::isGoodOriginal).anyMatch(isSpare);
  }

  /** All members use the same words, so that a run can show the change once. */
  private void announce() {
    LogEntry entry = log.peek(view.since());
    if (entry != null && !seats.isEmpty()) {
      String text = "view after request " + entry.number() + ": " + status().words();
      site.note(HostEvent.Kind.VIEW, "", text);
    }
  }

  public ViewStatus status() {
    List<String> names =
        IntStream.range(0, site.hosts.size())
            .filter(host -> site.isIn(view, host))
            .mapToObj(host -> site.hosts.get(host).name())
            .toList();
    return new ViewStatus(
        names,
        view.isAlone(),
        seats.stream().map(this::warning).filter(each -> !each.isEmpty()).toList());
  }

  private String warning(Seat seat) {
    String name = site.hosts.get(seat.host).name();
    String trust = "accept %s as it is with `quorate live trust %s`".formatted(name, name);
    boolean waits = unservedNs != Long.MAX_VALUE || seat.heldAt() >= 0;
    if (waits && !doAllRead()) {
      return name + " cannot vote alone until every member has run release 0.8.0 or later";
    } else if (site.isByMajority() && seat.audit.unshown() > 0) {
      String how = seat.audit.isBarredFor(0) ? "" : " alone";
      return "%s cannot vote%s, because its reply to request %s is lost or unchecked. Replay the log with `quorate live resync %s`, or %s"
          .formatted(name, how, seat.audit.unshown(), name, trust);
    } else if (waits && seat.audit.undecided() > 0) {
      return "%s cannot show that it agrees with what clients got for request %s. Bring the other hosts' switches back, or %s"
          .formatted(name, seat.audit.undecided(), trust);
    }
    return "";
  }
}
