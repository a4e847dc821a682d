package io.quorate.hosts.supervision;

import static io.quorate.hosts.site.HostRegisters.Field.SOCKET;

import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostKeeper.Look;
import io.quorate.hosts.feed.Phase;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates.State;
import org.jspecify.annotations.Nullable;

/** Gets one host an empty server, and loads that, until it can be fed. */
final class Replacement extends HostPart {

  /** A server that has ended gets this long to be restarted by its own service manager. */
  private static final long RESTART_NS = 1_000 * Site.MS;

  /** The longest that a server may take to listen. */
  private static final long LISTEN_NS = 30_000 * Site.MS;

  final FileWatch files;
  final LastServer last;

  /** The state with which the present server began; after a restart of the switch, a guess. */
  State loaded;

  /** True from a failed load until a server begins. */
  boolean hasFailedToLoad;

  /** The log offset of the newest saved state that has failed to load. */
  private long failedUpTo;

  /** True if the same state or an older one has failed again, so that only a newer one helps. */
  private boolean lacksNewState;

  /** A new server that is fed again gets nothing before this time. */
  long readyNs = Long.MIN_VALUE;

  /** The socket of the server that was started with the required saved files, or 0. */
  private long stockedSocket;

  /** Why the last start of a server from saved files has failed; empty without a failure. */
  private String startFailure = "";

  Replacement(HostLife life) {
    super(life);
    this.loaded = states.newest();
    this.files = new FileWatch(life);
    this.last = new LastServer(life);
  }

  /**
   * Waits for a new server that has had no request, and starts one where that is possible.
   *
   * @param seen the look before this one, which was asked for at {@code seenNs}
   */
  void replace(Look look, long askedNs, Look seen, long seenNs) {
    if (lacksNewState && states.newest().offset() > failedUpTo) {
      lacksNewState = false;
      calls.backoff.end();
    }
    if (needsFiles()) {
      restartFromFiles();
      return;
    }
    long nowNs = site.nowNs();
    long drainedNs = feed.drainedNs(look, askedNs);
    if (look.isRemnant()) {
      registers.set(SOCKET, look.socket());
    } else if (look.socket() != 0 && look.socket() != feed.socket()) {
      boolean isUnread = look.received() == seen.received() && !look.hasQueue();
      boolean wasQuiet = seenNs >= drainedNs;
      // Wait for the next inspection of the server's socket. This one began while requests could
      // still be in flight to the host, so it cannot show that the new server has read none.
      if (!wasQuiet && isUnread && askedNs < drainedNs) {
        return;
      }
      // A socket may outlive its server, and the next one then reads what waits in it.
      // One that takes steps says itself whether it has had any.
      if (site.isStepped || isUnread || (wasQuiet && !seen.hasQueue() && !look.hasQueue())) {
        life.enter(Phase.EMPTY);
        return;
      }
      registers.set(SOCKET, look.socket());
    }
    boolean isDue =
        look.socket() == 0 ? nowNs - life.phaseNs() >= RESTART_NS : states.origin() != null;
    if (isDue && nowNs >= drainedNs && !last.mustStay()) {
      restart();
    }
  }

  private void restart() {
    if (keeper.canRestart() && calls.backoff.isOver()) {
      life.giveUpServer();
      keeper.restart(host, calls.answer(this::restarted));
    }
  }

  private void restarted(String failure) {
    if (failure.isEmpty()) {
      life.enter(Phase.EMPTY);
    } else {
      calls.fail("restarted", failure);
    }
  }

  String startFailure() {
    return feed.base() == starting.point() ? startFailure : "";
  }

  /** The saved state from which a new server begins; null if the log reaches back to no state. */
  private @Nullable State origin() {
    return feed.log.restart() == null ? states.origin() : states.atFiles(starting.point());
  }

  /** True if a new server needs the files of a restart. */
  private boolean needsFiles() {
    return starting.point() != 0 || feed.base() != 0;
  }

  private void restartFromFiles() {
    FilesKeeper filesKeeper = keeper.filesKeeper();
    long point = starting.point();
    if (filesKeeper == null) {
      calls.report("restarted", "the data is in a server's files, which needs --server");
    } else if (starting.areReady()
        && origin() != null
        && (calls.backoff.isOver() || (point != 0 && point != feed.base()))) {
      startFailure = startFailure();
      stockedSocket = 0;
      if (point != 0) {
        registers.set(HostRegisters.BASE, point);
      }
      filesKeeper.restartFrom(
          host,
          point,
          starting.stored.file(point),
          calls.answer(started -> restartedFrom(point, started)));
    }
  }

  private void restartedFrom(long point, FilesKeeper.Started started) {
    starting.stored.unpacked(point, started.failure().isEmpty());
    if (!started.failure().isEmpty()) {
      failToStart(started.failure());
      return;
    }
    stockedSocket = started.socket();
    registers.set(HostRegisters.BASE, point);
    life.enter(Phase.EMPTY);
  }

  private void failToStart(String why) {
    stockedSocket = 0;
    startFailure = why;
    calls.fail("started from the saved files", why);
  }

  /** True if the inspected server is the one that was started with the required files. */
  private boolean hasFiles(Look look) {
    boolean isStocked = stockedSocket != 0 && feed.base() == starting.point();
    if (isStocked && look.socket() != stockedSocket) {
      String output = keeper.outputOf(host);
      failToStart("its server has ended" + (output.isEmpty() ? "" : "; see " + output));
    }
    return isStocked && stockedSocket != 0;
  }

  /** Takes a look at a host whose server, if it has one, is empty. */
  void start(Look look) {
    if (needsFiles() && !hasFiles(look)) {
      restartFromFiles();
      return;
    }
    State origin = origin();
    if (look.socket() == 0 && site.nowNs() - life.phaseNs() >= LISTEN_NS) {
      restart();
    }
    if (look.socket() == 0 || origin == null) {
      return;
    }
    if (look.socket() != feed.socket() && site.isStepped) {
      feed.forget(); // Another server may have answered the start.
    }
    registers.set(SOCKET, look.socket());
    switch (feed.prepare(origin, look)) {
      case READY -> load(origin, look);
      case STARTING -> {}
      case NOT_EMPTY -> life.spoil(Kind.MISSED, "has a server that was started before");
    }
  }

  private void load(State origin, Look look) {
    if (origin.offset() == 0) {
      begin(origin, look);
      return;
    }
    life.enter(Phase.LOADING);
    if (origin.offset() == feed.base()) {
      loaded(origin, "");
    } else {
      keeper.load(host, states.file(origin), calls.answer(failure -> loaded(origin, failure)));
    }
  }

  private void loaded(State origin, String failure) {
    boolean isFirstTry = !hasFailedToLoad;
    hasFailedToLoad = !failure.isEmpty();
    lacksNewState = hasFailedToLoad && origin.offset() <= failedUpTo;
    failedUpTo = hasFailedToLoad ? Math.max(failedUpTo, origin.offset()) : 0;
    if (!hasFailedToLoad) {
      calls.look(look -> beginIfUnchanged(origin, look));
      return;
    }
    life.enter(Phase.WRONG);
    states.setAside(origin);
    if (!isFirstTry) {
      calls.backoff.extend();
    }
    calls.report("loaded", failure);
  }

  /** A server that has restarted since the load began would be empty. */
  private void beginIfUnchanged(State origin, Look look) {
    if (look.socket() == feed.socket()) {
      begin(origin, look);
      return;
    }
    life.enter(Phase.WRONG);
    if (look.socket() != 0) {
      registers.set(SOCKET, look.socket());
      calls.fail("loaded", "its server restarted meanwhile");
    }
  }

  private void begin(State origin, Look look) {
    loaded = origin;
    stockedSocket = 0;
    startFailure = "";
    hasFailedToLoad = false;
    if (feed.begin(origin, look)) {
      readyNs = site.nowNs() + life.tries.startNs();
      files.watchFrom(readyNs);
      if (feed.voter().isOriginal()) {
        life.nextEpoch();
      }
    }
    feed.seat.audit.begin(feed.demands.isWaived() ? feed.log.end() : origin.offset());
    life.enter(Phase.FED);
  }
}
