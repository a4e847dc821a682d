package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.log.LogEntry.Kind;
import io.quorate.hosts.log.LogEntry.Position;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Writes the values that a switch's Paxos replica delivers into a packet log without gaps.
 *
 * <p>A replica that installs a snapshot skips slots. The values that it delivers afterwards wait in
 * a second log, until the skipped slots have been copied from other members. That log is on disk
 * too, because this member may be the only one that ever delivers those slots. Say S2 skips from
 * slot 10 to 50, and S1 skips from 60 to 90: S2 copies 10 to 49 from S1 and adds its own 50 to 89,
 * which S1 then copies.
 *
 * <p>No request waits for a sync of these logs. Instead the replica's journal keeps each delivery
 * until {@link #secure} says that the logs have stored it, and repeats the deliveries after a power
 * cut. A volatile replica repeats nothing, so its deliveries are never dropped here.
 */
public final class OrderedPackets {

  /** Entries that one call moves, so that a long backlog does not hold up the replica. */
  private static final int MERGED_MAX = 1 << 10;

  private static final int UNWRITTEN_BYTES_MAX = 16 << 20;
  private static final int VOLATILE_BACKLOG_BYTES = 64 << 10;

  public final PacketLog log;
  public final Rulings rulings;
  public final Views views = new Views();
  public final FileSync sync;
  public final Consents consents;
  private final KeptEntries viewCopies;
  private final PacketLog ahead;
  private final HostSetup setup;
  private final HostOutput output;
  private final boolean hasJournal;
  private RecentRequests recent;

  /** Deliveries that wait for room. Members may share a full disk, and then no log has them. */
  private final ArrayDeque<LogEntry> unwritten = new ArrayDeque<>();

  private int unwrittenBytes;

  /** True if a delivery had no room even there, so that the journal must repeat it. */
  private boolean hasDropped;

  /** The callers of {@link #secure} who wait until all deliveries are written. */
  private final List<Runnable> securing = new ArrayList<>();

  /** Where each unbroken run of the entries ahead begins, and the position that follows it. */
  private final TreeMap<Position, Position> runsAhead = new TreeMap<>();

  /** Counts the changes after which the log may lack an entry that is ahead. */
  private long changesAhead;

  private boolean isClearingAhead;
  private boolean isRefused;
  private boolean wereBothWritten = true;
  private boolean hasOtherOption;

  /** The offset of the first entry ahead that the log may lack. */
  private long merged;

  /** Everything before this position is known to be chosen. */
  private Position chosen;

  /** {@code wake} is called when a sync has ended. */
  public OrderedPackets(HostSetup setup, boolean hasJournal, HostOutput output, Runnable wake) {
    this.setup = setup;
    this.hasJournal = hasJournal;
    this.output = output;
    this.log = new PacketLog(setup.files(), PacketLog.MAIN, setup.logBytes());
    long aheadBytes = Math.max(setup.logBytes(), HostSetup.LOG_BYTES_MIN);
    this.ahead = new PacketLog(setup.files(), PacketLog.AHEAD, aheadBytes);
    this.recent = new RecentRequests(log, setup);
    this.chosen = ahead.next();
    this.rulings = new Rulings(setup.files(), log);
    this.viewCopies =
        new KeptEntries(
            setup.files(),
            Views.PREFIX,
            log,
            (offset, entry) ->
                views.add(offset, entry.view()) ? entry.withView(views.latest()) : null);
    this.sync = new FileSync(setup.files(), wake);
    this.consents = new Consents(setup.files(), sync);
    ahead.keepFrom(setup.upkeep().isOnDisk() ? 0 : Long.MAX_VALUE);
    ahead.scan(
        0,
        (_, entry) -> {
          addToRuns(entry);
          return true;
        });
  }

  /** How far back in the log the original of a retry may lie. */
  public long retryReachBytes() {
    return recent.reachBytes;
  }

  /**
   * Takes a delivery, which may be a repeated one; {@code value} is empty unless it was executed.
   */
  public void delivered(Position position, boolean isLast, byte[] value) {
    delivered(new LogEntry(position, isLast, Kind.PIECE, 0, 0, value));
  }

  /** Takes the delivery of a range of no-ops. */
  public void deliveredRange(long slot, int slots) {
    byte[] count = ByteBuffer.allocate(Integer.BYTES).putInt(slots).array();
    delivered(new LogEntry(new Position(slot, 0), true, Kind.RANGE, 0, 0, count));
  }

  private void delivered(LogEntry entry) {
    reached(entry.next());
    if (unwritten.isEmpty() && write(entry)) {
      return;
    }
    if (isRefused) {
      output.count(Count.NOT_LOGGED);
    }
    if (unwrittenBytes < UNWRITTEN_BYTES_MAX || !hasJournal) {
      unwritten.add(entry);
      unwrittenBytes += entry.length();
    } else {
      hasDropped = true;
    }
  }

  /** False if the disk has no room, or if the entry fits the end of neither log. */
  private boolean write(LogEntry entry) {
    Position position = entry.position();
    isRefused = false;
    if (position.isBefore(log.next()) || follow(entry)) {
      return true;
    }
    if (position.isBefore(ahead.next())) {
      // A power cut may have kept later entries ahead, and lost this one from the log.
      Map.Entry<Position, Position> run = runsAhead.floorEntry(position);
      return run != null && position.isBefore(run.getValue());
    }
    isRefused = !ahead.append(entry);
    if (!isRefused) {
      addToRuns(entry);
    }
    return !isRefused;
  }

  private void addToRuns(LogEntry entry) {
    Map.Entry<Position, Position> last = runsAhead.lastEntry();
    boolean continues = last != null && last.getValue().equals(entry.position());
    runsAhead.put(continues ? runsAhead.lastKey() : entry.position(), entry.next());
    changesAhead++;
  }

  /** Runs {@code done} once the files hold all deliveries so far, and are synced. */
  public void secure(Runnable done) {
    securing.add(done);
  }

  /** True if deliveries were dropped for lack of room, and there is room for them now. */
  public boolean needsDeliveriesAgain() {
    return hasDropped && unwritten.isEmpty() && wereBothWritten;
  }

  /** Writes what it can; true if no delivery is left that a restart of the process would lose. */
  public boolean writeAll() {
    return unwritten.isEmpty() && log.flush() && ahead.flush();
  }

  /** True if so many deliveries wait in memory that a volatile replica should get no more. */
  public boolean isBacklogFull() {
    return unwrittenBytes >= VOLATILE_BACKLOG_BYTES;
  }

  public boolean isDiskFull() {
    return isRefused || !wereBothWritten;
  }

  public void reached(Position position) {
    chosen = chosen.isBefore(position) ? position : chosen;
  }

  /** True while the files lack something that is chosen, so that hosts cannot get it. */
  public boolean hasGap() {
    return log.next().isBefore(chosen) || log.isFull();
  }

  /** True if a client's packet in this slot would be the next entry, and have no further field. */
  public boolean takesPlainRequestIn(long slot) {
    return log.next().equals(new Position(slot, 0))
        && !hasGap()
        && !isDiskFull()
        && unwritten.isEmpty()
        && recent.canDecide()
        && !log.isDamaged()
        && log.clock() == null
        && log.view().isLikeFirst()
        && setup.requestId() == null;
  }

  /** True if a damaged entry is among those from which the next one is derived. */
  public boolean hasRecentDamage() {
    return log.isDamagedFrom(log.end() - recent.reachBytes);
  }

  private boolean follow(LogEntry value) {
    if (!value.position().equals(log.next()) || !recent.canDecide()) {
      return false;
    }
    LogEntry entry = recent.decide(value, this::dropped);
    return !hasRecentDamage() && add(entry);
  }

  private void dropped(Count why) {
    boolean differs =
        why == Count.OPTION_DIFFERS
            || (why == Count.EARLY_REQUEST && setup.deterministic() == null);
    hasOtherOption |= differs;
    output.count(differs ? Count.OPTION_DIFFERS : why);
  }

  /** True once a value was dropped because its switch differs in {@code --deterministic}. */
  public boolean hasOtherOption() {
    return hasOtherOption;
  }

  /** Appends an entry that this or another member has derived; false if the disk has no room. */
  public boolean add(LogEntry entry) {
    assert log.isEmpty() || entry.position().equals(log.next()) : "the log gets a gap";
    long offset = log.end();
    boolean hasRoom = log.append(entry);
    if (hasRoom) {
      recent.remember(offset, entry);
      rulings.copies.add(offset, entry);
      viewCopies.add(offset, entry);
    }
    return hasRoom;
  }

  /** Replaces the damaged entry by another member's; false if the disk has no room. */
  public boolean repair(LogEntry entry) {
    boolean wasRecent = hasRecentDamage();
    long offset = log.damagedAt();
    if (!log.overwriteDamage(entry)) {
      return false;
    }
    output.count(Count.ENTRY_REPAIRED);
    rulings.repaired(offset, entry);
    if (wasRecent && !hasRecentDamage()) {
      recent = new RecentRequests(log, setup);
    }
    return true;
  }

  /** Begins the log anew at this offset, with entries from another member. */
  public void beginAt(long offset) {
    reached(log.next());
    log.clear(offset);
    recent = new RecentRequests(log, setup);
    merged = 0;
    changesAhead++;
  }

  /** Moves entries whose turn has come to the log, and writes both logs; true if more are ready. */
  public boolean merge() {
    boolean hasMore = moveSome();
    boolean isLogWritten = log.flush();
    boolean areBothWritten = ahead.flush() && isLogWritten;
    if (wereBothWritten && !areBothWritten) {
      output.count(Count.NOT_LOGGED);
    }
    wereBothWritten = areBothWritten;
    hasDropped &= hasGap();
    if (!securing.isEmpty() && areBothWritten && unwritten.isEmpty() && !hasDropped) {
      securing.forEach(sync::then);
      securing.clear();
    }
    if (rulings.copies.flush() && viewCopies.flush()) {
      log.syncFinishedFiles(sync);
    }
    sync.pump();
    return hasMore;
  }

  private boolean moveSome() {
    // On a disk this log may have the only copy of other entries, so it is repaired in place.
    if (log.isDamaged() && !setup.upkeep().isOnDisk()) {
      output.count(Count.LOG_DAMAGED);
      beginAt(0);
    }
    for (int moved = 1; !unwritten.isEmpty() && write(unwritten.element()); moved++) {
      unwrittenBytes -= unwritten.remove().length();
      if (moved == MERGED_MAX) {
        return true;
      }
    }
    assert unwritten.isEmpty() == (unwrittenBytes == 0)
        : "the waiting deliveries have lost count of their bytes";
    if (ahead.end() == 0) {
      return false;
    }
    merged = Math.max(merged, ahead.start());
    for (int moved = 0; moved < MERGED_MAX; moved++) {
      LogEntry entry = ahead.entryAt(merged);
      if (entry == null) {
        clearAheadLater();
        return false;
      }
      if (!entry.position().isBefore(log.next()) && !follow(entry)) {
        return false;
      }
      merged += entry.length();
    }
    return true;
  }

  /** The entries ahead may be the only durable ones until the log is synced. */
  private void clearAheadLater() {
    if (isClearingAhead || !log.flush()) {
      return;
    }
    long changesBefore = changesAhead;
    isClearingAhead = true;
    sync.then(() -> {
      isClearingAhead = false;
      if (changesAhead == changesBefore || ahead.isDamaged()) {
        clearAhead();
      }
    });
  }

  private void clearAhead() {
    if (ahead.isDamaged()) {
      output.count(Count.LOG_DAMAGED);
    }
    ahead.clear(0);
    runsAhead.clear();
    merged = 0;
  }
}
