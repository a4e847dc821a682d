package io.quorate.hosts.states;

import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.site.Backoff;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Peers;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates.State;
import java.util.function.Consumer;

/** Fetches a saved state or a server's files from another member, and answers such requests. */
public final class StateCopy {

  private static final int SEARCH_PATIENCES = 5;
  private static final String COPYING = "copying";

  private final Site site;
  private final HostFiles files;
  private final PacketLog log;
  private final SavedStates states;
  private final SaveTimes times;
  private final ServerFiles serverFiles;
  private final Runnable wake;
  private final Peers peers;
  private final Backoff noRoom;

  /** The state that is being copied here, from whom, how many bytes have come, and when. */
  private State copying = State.EMPTY;

  private int copyingFrom;
  private long copied;
  private long copiedNs;
  private boolean isSyncing;

  /** A state is wanted from this offset on; the longest if none is. */
  private long least = Long.MAX_VALUE;

  /** Since when a local host has waited for a state, without any of one arriving. */
  private long searchNs = Long.MAX_VALUE;

  /** The offset from which a fresh image is wanted, or 0. */
  private long freshFrom;

  /** The copies that were made while other states were set aside. */
  private int tries;

  /**
   * The log offset that identifies the archive of a server's data files to download; 0 for none.
   * This download comes before that of any server snapshot.
   */
  private long point;

  /** How many downloads of the archive of a server's data files have arrived damaged. */
  private int refusals;

  /** The offset of the image that has last arrived damaged; 0 once an intact one has arrived. */
  private long damaged;

  StateCopy(
      Site site,
      PacketLog log,
      SavedStates states,
      SaveTimes times,
      ServerFiles serverFiles,
      Runnable wake) {
    this.serverFiles = serverFiles;
    this.wake = wake;
    this.site = site;
    this.files = site.setup.files();
    this.log = log;
    this.states = states;
    this.times = times;
    this.peers = new Peers(site);
    this.noRoom = new Backoff(site, Backoff.PAUSE_MAX_NS);
    abandon();
  }

  /**
   * Asks other switches for a server snapshot or an archive of data files, if this switch needs
   * one. Returns the time at which to call again.
   *
   * @param isAwaited true if a local host needs a new server
   * @param savesItself true if this switch could take a snapshot of one of its own servers
   * @param isUnchecked true if a local server works, but must not be saved
   * @param wantsFresh true if a local host wants a newer image, to shorten a long replay
   */
  public long pump(
      boolean isAwaited, boolean savesItself, boolean isUnchecked, boolean wantsFresh) {
    if (!wantsFresh) {
      freshFrom = 0;
    }
    if (!isSyncing && point != serverFiles.lacked()) {
      point = serverFiles.lacked();
      refusals = 0;
      abandon();
    }
    if (point > 0) {
      least = point;
      searchNs = Long.MAX_VALUE;
    } else if (isAwaited && states.canSave() && states.origin() == null) {
      search();
    } else if (wantsFresh) {
      askForFresh();
    } else {
      // Without a newer state the log would grow for ever.
      boolean isOld =
          !savesItself
              && states.canSave()
              && (isUnchecked ? times.isDue(log.end()) : times.isFarOverdue(log.end()));
      least =
          isOld
              ? Math.max(log.start(), Math.max(states.newest().offset(), failed()) + 1)
              : Long.MAX_VALUE;
      searchNs = Long.MAX_VALUE;
    }
    if (least == Long.MAX_VALUE && !isSyncing && copying.offset() > 0) {
      abandon();
    }
    // Each member that is asked for a fresh image pauses a host, so the first gets time for its
    // save.
    peers.linger(least == freshFrom ? site.lateNs + times.tripNs() : 0);
    if (!noRoom.isOver()) {
      return site.nowNs() + site.patienceNs;
    }
    return least == Long.MAX_VALUE || isSyncing ? Long.MAX_VALUE : peers.insist(request());
  }

  /** Half a state would take room from the log. */
  private void abandon() {
    files.delete(COPYING);
    copying = State.EMPTY;
    copied = 0;
  }

  private void askForFresh() {
    if (freshFrom <= states.newest().offset()) {
      freshFrom = Math.max(log.end(), states.newest().offset() + 1);
    }
    least = freshFrom;
    searchNs = Long.MAX_VALUE;
  }

  private void search() {
    least = states.usefulFrom();
    times.want(least);
    searchNs = isSyncing ? Long.MAX_VALUE : Math.min(searchNs, site.nowNs());
    if ((isSearchLong() || tries > site.members) && states.newestAside().offset() > 0) {
      states.takeBack();
      tries = 0;
      searchNs = Long.MAX_VALUE;
    }
  }

  /** True if no member has sent any of a state for so long that none may ever do. */
  public boolean isSearchLong() {
    return searchNs <= site.nowNs() - SEARCH_PATIENCES * site.patienceNs;
  }

  /**
   * True while a download of server files from another switch is making progress. False once too
   * many downloads have arrived damaged.
   */
  public boolean isReceivingFiles() {
    return point > 0
        && refusals < site.members
        && (isSyncing || (copied > 0 && site.nowNs() - copiedNs < site.patienceNs));
  }

  private Note request(long state, long from) {
    if (point > 0) {
      return new Note.FilesWanted(point, from);
    }
    return new Note.StateWanted(least, state, from, failed(), states.origin() != null);
  }

  /** The offset of the newest state that was of no use here. */
  private long failed() {
    return Math.max(damaged, states.newestAside().offset());
  }

  private Note request() {
    return request(copying.offset(), copied);
  }

  /**
   * A spare state replaces one of the asker's own, and only a load would show that it is damaged.
   * So a member gives one only if it could also save its server anew.
   */
  public void serve(int node, Note.StateWanted wanted, boolean hasHostInStep) {
    boolean hasFailed = wanted.failed() > 0 && wanted.failed() == states.newest().offset();
    long oldest = Math.max(1, wanted.least());
    long newer = hasFailed ? Math.max(wanted.failed() + 1, wanted.least()) : wanted.least();
    if (wanted.isSpare()) {
      times.wish(newer);
    } else {
      times.want(newer);
    }
    State best =
        hasFailed && states.fallback().offset() >= oldest ? states.fallback() : states.newest();
    if (best.offset() >= oldest && (!wanted.isSpare() || (hasHostInStep && !hasFailed))) {
      State lent = states.lend(wanted.state() < oldest ? 0 : wanted.state(), best);
      send(node, lent, states.file(lent), wanted.state() == lent.offset() ? wanted.from() : 0);
    }
  }

  public void serve(int node, Note.FilesWanted wanted) {
    if (wanted.point() > 0 && serverFiles.has(wanted.point())) {
      send(node, new State(wanted.point(), 0), serverFiles.file(wanted.point()), wanted.from());
    }
  }

  private void send(int node, State state, String file, long wantedFrom) {
    long length = files.size(file);
    long from = Math.min(length, wantedFrom);
    boolean isLast = false;
    for (int sent = 1; !isLast; sent++) {
      byte[] bytes = files.read(file, from, site.noteBytesMax - Note.HEADER_BYTES);
      isLast = sent == Peers.BURST || from + bytes.length == length;
      Note part = new Note.StatePart(state.offset(), state.requests(), length, from, isLast, bytes);
      site.output.toMember(node, part.encode());
      from += bytes.length;
    }
  }

  public void take(int node, Note.StatePart part) {
    // One message type carries chunks of both server snapshots and archives of data files. A
    // request count of 0 marks a chunk of an archive.
    boolean isWanted =
        point > 0
            ? part.state() == point && part.requests() == 0
            : part.state() >= least && (part.requests() > 0 || !site.isStepped);
    if (isSyncing
        || !noRoom.isOver()
        || !isWanted
        || !follows(node, part)
        || copiesNearby(node, part)) {
      return;
    }
    if (!files.append(COPYING, part.bytes())) {
      lackRoom(part);
      return;
    }
    copied += part.bytes().length;
    copiedNs = site.nowNs();
    searchNs = Long.MAX_VALUE;
    peers.stayWith(node);
    if (copied == part.length()) {
      isSyncing = true;
      checkAndSync();
    } else if (part.isLast()) {
      peers.ask(node, request());
    }
  }

  private void lackRoom(Note.StatePart part) {
    abandon();
    noRoom.extend();
    site.note(
        HostEvent.Kind.NEEDS_HELP,
        "",
        "the disk of %s has no room for a saved state of %s bytes"
            .formatted(site.switchName, part.length()));
  }

  /**
   * Starts a direct disk copy of the server files if the sending switch is on this machine, and
   * returns true if so. Speed matters, because clients wait during the transfer.
   */
  private boolean copiesNearby(int node, Note.StatePart part) {
    FilesKeeper keeper = site.setup.keeper().filesKeeper();
    String member = site.fabric.group().members().get(node - 1);
    isSyncing =
        point > 0
            && copied == 0
            && keeper != null
            && keeper.copyNearby(
                member,
                serverFiles.file(point),
                COPYING,
                answer(this::checkAndSync, () -> lackRoom(part)));
    return isSyncing;
  }

  /** The log is trimmed behind the states that are here, so a damaged copy must not count. */
  private void checkAndSync() {
    FilesKeeper keeper = site.setup.keeper().filesKeeper();
    Runnable sync = () -> states.sync(COPYING, this::finish);
    if (point == 0 && states.areImages()) {
      site.setup.keeper().checkImage(COPYING, answer(sync, this::refuseImage));
    } else if (point == 0 || keeper == null) {
      sync.run();
    } else {
      keeper.checkFiles(point, COPYING, answer(sync, this::abandon));
    }
  }

  private void refuseImage() {
    damaged = copying.offset();
    tries++;
    abandon();
  }

  private Consumer<String> answer(Runnable onSuccess, Runnable onFailure) {
    return failure -> {
      if (failure.isEmpty()) {
        onSuccess.run();
      } else {
        isSyncing = false;
        refusals++;
        peers.moveOn();
        onFailure.run();
      }
      wake.run();
    };
  }

  /** True if the part is the copy's next one; it may begin a new copy. */
  private boolean follows(int node, Note.StatePart part) {
    // Two hosts may write the same state in different bytes, so a copy has one source.
    if (part.state() == copying.offset() && node == copyingFrom) {
      return part.from() == copied;
    }
    if (node != copyingFrom && copying.offset() > 0 && site.nowNs() - copiedNs < site.patienceNs) {
      return false; // A late answer: two sources would each undo the other's copy.
    }
    if (part.from() > 0) {
      if (part.isLast()) { // Once for a burst, since each request brings a whole one.
        peers.ask(node, request(0, 0));
      }
      return false;
    }
    files.delete(COPYING);
    copying = new State(part.state(), part.requests());
    copyingFrom = node;
    copied = 0;
    return true;
  }

  private void finish() {
    if (point > 0) {
      serverFiles.adopt(COPYING, point);
    } else {
      tries = states.newestAside().offset() == 0 ? 0 : tries + 1;
      damaged = 0;
      states.adopt(COPYING, copying);
    }
    copying = State.EMPTY;
    isSyncing = false;
    peers.moveOn(); // If this state fails, another member's is tried next.
  }
}
