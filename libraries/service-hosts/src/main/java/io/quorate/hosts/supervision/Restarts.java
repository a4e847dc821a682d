package io.quorate.hosts.supervision;

import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.Restart;
import io.quorate.hosts.log.RestartMark;
import io.quorate.hosts.log.RestartMark.Plan;
import io.quorate.hosts.log.RestartMark.Stage;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.site.UrgentProposal;
import io.quorate.hosts.states.Shelf;
import io.quorate.paxos.Configuration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member's part in restarting all servers from a copy of one host's data files.
 *
 * <ol>
 *   <li>The member that receives the operator's command is the <em>source</em>. The source
 *       announces the restart in the log, which then accepts no further request or clock tick.
 *   <li>The source saves the files of a host that has handled the whole log. Only the process that
 *       received the command does so, and only once, so there is one version of the files. If no
 *       server works, the operator has chosen the files, and has stopped all servers.
 *   <li>The other members copy the files. Meanwhile the source starts a server from the files, and
 *       the other servers stay as they are.
 *   <li>When enough members have the files and that server has started, the log accepts requests
 *       again, and all old servers are replaced.
 * </ol>
 *
 * <p>If a stage fails, or no member works on it, the restart is cancelled and the old servers keep
 * running. A restart that waits for the fabric's next start has no old servers to return to. Once
 * its files are stored, only the operator can cancel such a restart.
 */
public final class Restarts {
  private static final String DRAFT = "saving-files";
  private static final int ROUNDS_PER_PATIENCE = 4;

  /** How long the member that leads a restart waits for the new server to start or to end. */
  private static final long START_MAX_NS = 3_600_000 * Site.MS;

  /** The command that has ordered a pause may have been killed. */
  private static final long PAUSE_NS = 15_000 * Site.MS;

  private final Site site;
  private final OrderedPackets packets;
  private final UrgentProposal urgent;
  private final Shelf shelf;
  private final StartingFiles starting;
  private final List<HostSupervisor> local;

  /** The operator's order until Paxos has ordered it, or until {@code expiresNs}. */
  private @Nullable Plan order;

  private long expiresNs;

  /** The log offset at which the current restart of all servers was announced. */
  private long point;

  /** The host whose files are saved; null except in the process that got the order. */
  private @Nullable HostSupervisor source;

  /** The last order that this process has taken, and the plan that it has made of that order. */
  private RestartOrder kind = RestartOrder.NOW;

  private @Nullable Plan ownPlan;
  private long pausedUntilNs;
  private boolean hasBegunSave;
  private boolean isCancelled;
  private long savedNs;

  /** When some member last worked on the restart. */
  private long workedNs;

  private String failure = "";
  private long roundNs = Long.MIN_VALUE;

  public Restarts(
      Site site,
      OrderedPackets packets,
      UrgentProposal urgent,
      Shelf shelf,
      StartingFiles starting,
      List<HostSupervisor> local) {
    this.site = site;
    this.packets = packets;
    this.urgent = urgent;
    this.shelf = shelf;
    this.starting = starting;
    this.local = local;
    site.setup.files().names().stream()
        .filter(each -> each.startsWith(DRAFT))
        .forEach(site.setup.files()::delete);
  }

  public void take(RestartOrder wanted) {
    HostSetup.Deterministic sources = site.setup.deterministic();
    if (wanted == RestartOrder.CANCEL) {
      order = null;
      cancel("the operator has cancelled the restart");
    } else if (wanted == RestartOrder.RESUME) {
      resume();
    } else if (wanted == RestartOrder.PAUSE && isPaused(packets.log.restart())) {
      pausedUntilNs = site.nowNs() + PAUSE_NS;
    } else if (sources == null || site.setup.keeper().filesKeeper() == null) {
      failure = "the service has no --server in deterministic mode";
    } else if (packets.log.restart() == null && order == null) {
      Configuration group = site.fabric.group().initial();
      failure = "";
      kind = wanted;
      order =
          new Plan(
              site.node,
              group.acceptors().size() / 2 + 1,
              wanted == RestartOrder.AT_NEXT_START,
              sources.seeds().get(),
              sources.newRevision());
      ownPlan = order;
      expiresNs = site.nowNs() + site.lateNs;
      pausedUntilNs = site.nowNs() + PAUSE_NS;
    }
  }

  private void resume() {
    if (kind == RestartOrder.PAUSE) {
      order = null;
      pausedUntilNs = Long.MIN_VALUE;
      roundNs = Long.MIN_VALUE;
    }
  }

  private boolean isPaused(@Nullable Restart restart) {
    return kind == RestartOrder.PAUSE && restart != null && restart.plan().equals(ownPlan);
  }

  private boolean areFilesChosen() {
    return kind == RestartOrder.FROM_CHOSEN_FILES;
  }

  public void take(Note.Restarting note) {
    workedNs = note.point() == point ? site.nowNs() : workedNs;
  }

  /** Call before the hosts are fed. Returns when to call again. */
  public long pump(boolean isServing) {
    Restart restart = packets.log.restart();
    starting.follow();
    if (restart == null && order == null) {
      return Long.MAX_VALUE;
    }
    if (restart != null && restart.point() != point) {
      enter(restart);
    }
    if (site.nowNs() >= roundNs) {
      roundNs = site.nowNs() + site.patienceNs / ROUNDS_PER_PATIENCE;
      if (restart == null) {
        proposeOrder();
      } else if (isPaused(restart)) {
        holdPause(restart);
      } else {
        work(restart, isServing);
        report(restart);
      }
    }
    return roundNs;
  }

  private void proposeOrder() {
    if (order != null && site.nowNs() < expiresNs) {
      var _ = urgent.propose(order.encode());
    } else {
      order = null;
      failure = "the group has not taken the order; a majority must be up";
    }
  }

  private void enter(Restart restart) {
    boolean isOwn = restart.plan().equals(order) && !isPaused(restart);
    point = restart.point();
    source =
        local.stream()
            .filter(each -> isOwn && (areFilesChosen() || each.isFit()))
            .min(Comparator.comparing(each -> !areFilesChosen() && !each.doubt().isEmpty()))
            .orElse(null);
    order = null;
    hasBegunSave = false;
    isCancelled = false;
    savedNs = Long.MAX_VALUE;
    workedNs = site.nowNs();
    if (isOwn && source == null) {
      cancel("no host of " + site.switchName + " is in step");
    }
  }

  private void cancel(String why) {
    failure = isCancelled ? failure : why;
    isCancelled = true;
  }

  private void holdPause(Restart restart) {
    if (isCancelled || site.nowNs() >= pausedUntilNs) {
      propose(restart, Stage.CANCELLED);
    } else {
      site.toOtherMembers(new Note.Restarting(point));
    }
  }

  private void work(Restart restart, boolean isServing) {
    boolean isHeld = restart.plan().isHeld();
    if (restart.plan().source() == site.node && source == null && !isHeld && !restart.isStarted()) {
      cancel(site.switchName + " has restarted since it got the order");
    }
    HostSupervisor host = isCancelled || !isServing ? null : source;
    if (host != null && !hasBegunSave) {
      save(host);
    }
    if (starting.areReady() && isHeld && restart.isStored()) {
      local.forEach(HostSupervisor::renew);
    } else if (starting.areReady() && !isHeld && host != null) {
      host.renew();
      if (!host.replacement.startFailure().isEmpty()) {
        cancel(
            host.host.name()
                + " does not start from its files: "
                + host.replacement.startFailure());
      }
    }
    boolean isTrying = !isHeld && !restart.isStarted() && savedNs > site.nowNs() - START_MAX_NS;
    if ((host != null && (isTrying || !shelf.files().has(point)))
        || shelf.copy().isReceivingFiles()) {
      workedNs = site.nowNs();
      site.toOtherMembers(new Note.Restarting(point));
    }
  }

  private void save(HostSupervisor host) {
    long saved = point;
    FilesKeeper keeper = Objects.requireNonNull(site.setup.keeper().filesKeeper());
    Consumer<String> done = why -> saved(host, saved, why);
    if (kind == RestartOrder.UNCHECKED) {
      host.feed.seat.audit.begin(packets.log.end());
    }
    if (areFilesChosen()) {
      hasBegunSave = true;
      keeper.saveFiles(host.host, FilesKeeper.CHOSEN_FILES, saved, draft(saved), done);
    } else if (!host.doubt().isEmpty()) {
      cancel(host.doubt());
    } else if (host.feed.seat.audit.isStalled()) {
      // Hosts that need a new server get none during the restart, so waiting would not help.
      cancel("too few hosts have confirmed the replies of " + host.host.name());
    } else if (host.isFit()) {
      hasBegunSave = host.tryToSaveFiles(keeper, draft(saved), done);
    } else {
      cancel(host.host.name() + " has fallen out of step");
    }
  }

  /** Each restart has its own draft, since a cancelled restart may still be writing. */
  private static String draft(long point) {
    return DRAFT + "-" + point;
  }

  private void saved(HostSupervisor host, long saved, String why) {
    if (saved == point && why.isEmpty() && (areFilesChosen() || host.isFed())) {
      savedNs = site.nowNs();
      packets.sync.then(() -> shelf.files().adopt(draft(saved), saved));
      return;
    }
    site.setup.files().delete(draft(saved));
    if (saved == point) {
      cancel(
          "the files of %s cannot be saved: %s"
              .formatted(host.host.name(), why.isEmpty() ? "it has fallen out of step" : why));
    }
  }

  private void report(Restart restart) {
    boolean awaitsOperator = restart.plan().isHeld() && restart.isStored();
    boolean isAbandoned =
        !awaitsOperator && !packets.hasGap() && site.nowNs() - workedNs >= site.lateNs;
    if (isAbandoned && failure.isEmpty()) {
      failure =
          restart.isStored()
              ? "no server has started from the files"
              : "too few members have stored the files";
    }
    if (isCancelled || isAbandoned) {
      propose(restart, Stage.CANCELLED);
    } else if (shelf.files().has(point) && !restart.isStoredAt(site.node)) {
      propose(restart, Stage.STORED);
    } else if (!restart.isStarted()
        && local.stream().anyMatch(each -> each.isFed() && each.feed.base() == point)) {
      propose(restart, Stage.STARTED);
    }
  }

  private void propose(Restart restart, Stage stage) {
    var _ = urgent.propose(new RestartMark.Progress(restart.slot(), site.node, stage).encode());
  }

  public RestartStatus status() {
    Restart restart = packets.log.restart();
    if (isPaused(restart)) {
      return new RestartStatus(packets.log.base(), RestartStatus.Stage.PAUSED, failure);
    }
    if (restart == null || !restart.isStored()) {
      boolean isOver = restart == null && order == null;
      return new RestartStatus(
          packets.log.base(),
          isOver ? RestartStatus.Stage.NONE : RestartStatus.Stage.STORING,
          failure);
    }
    String ofHost =
        local.stream()
            .map(each -> each.replacement.startFailure())
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse("");
    return new RestartStatus(packets.log.base(), RestartStatus.Stage.STARTING, ofHost);
  }
}
