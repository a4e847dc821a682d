package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.log.LogEntry.Position;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Entries in a row of files, each named after the offset of its first entry. Offsets count from the
 * first entry that the group has ever had. The oldest file is deleted when the log is full, unless
 * {@link #keepFrom} forbids that. Entries gather until {@link #flush}, since a write costs more
 * than all else that is done for one.
 */
public final class PacketLog {

  /** The beginnings of the file names of a member's two logs; see {@link OrderedPackets}. */
  public static final String MAIN = "log1-";

  public static final String AHEAD = "ahead1-";

  private static final int FILES_LEAST = 8;
  private static final int FILE_BYTES_MAX = 4 << 20;

  private static final int BLOCK_BYTES = 1 << 14;

  /** So much room is set aside at a time. */
  private static final int RESERVE_BYTES = 1 << 19;

  private final HostFiles files;
  private final NumberedFiles parts;

  /** An empty file is named after {@link #synced}. */
  private final NumberedFiles marks;

  private final long bytesMax;
  private final long fileBytes;

  /** The offsets at which the files begin. */
  private final TreeSet<Long> starts = new TreeSet<>();

  private final NewestEntries newest = new NewestEntries();

  private String lastFile = "";

  /** Bytes that were read ahead for a replay, and their offset. */
  private byte[] block = {};

  private long blockAt;

  /** The end of the log that the last file lacks, and whether the disk has refused it. */
  private final ByteArrayOutputStream gathered = new ByteArrayOutputStream();

  /** The last file has room for the entries below this offset. */
  private long reserved;

  /** More room is asked for once the log has reached this offset. */
  private long reserveAt;

  private boolean isFull;
  private long end;
  private @Nullable LogEntry last;

  /** The offset of the first entry that could not be read, or {@code Long.MAX_VALUE}. */
  private long damagedAt = Long.MAX_VALUE;

  private long lastDamagedAt;

  private long keptFrom = Long.MAX_VALUE;

  /** The files below this offset are durable. */
  private long synced;

  /** A sync has been asked for the files below this offset. */
  private long syncing;

  /** Counts the times that the log was cut, which voids a sync that is under way. */
  private int cuts;

  /** Opens the log, and cuts off what a killed process or a power cut has torn. */
  public PacketLog(HostFiles files, String prefix, long bytesMax) {
    this.files = files;
    this.parts = new NumberedFiles(files, prefix);
    this.marks = new NumberedFiles(files, "synced-" + prefix);
    this.bytesMax = bytesMax;
    this.fileBytes = Math.min(FILE_BYTES_MAX, bytesMax / FILES_LEAST);
    starts.addAll(parts.list());
    synced = marks.list().stream().max(Long::compare).orElse(0L);
    dropAfterTornFile();
    dropFrom(Long.MAX_VALUE);
    starts.tailSet(synced).forEach(start -> files.rewrite(name(start)));
  }

  /** A power cut can tear any file that was not synced, and yet keep the next one. */
  private void dropAfterTornFile() {
    for (long start : List.copyOf(starts.tailSet(synced))) {
      Long next = starts.higher(start);
      if (next != null && scanFile(start, (_, _) -> true) != next) {
        while (starts.last() > start) {
          parts.delete(starts.removeLast());
        }
      }
    }
  }

  /** Keeps the whole entries of the slots below this one. */
  public void dropFrom(long slot) {
    last = null;
    end = 0;
    gathered.reset();
    isFull = false;
    reserved = 0;
    reserveAt = 0;
    newest.clear();
    block = new byte[0];
    while (last == null && !starts.isEmpty()) {
      long start = starts.last();
      lastFile = name(start);
      long kept =
          scanFile(
              start,
              (_, entry) -> {
                boolean stays = entry.position().slot() < slot;
                last = stays ? entry : last;
                return stays;
              });
      if (last == null) {
        files.delete(name(starts.removeLast()));
      } else {
        files.truncate(lastFile, kept - start);
        end = kept;
      }
    }
    cuts++;
    mark(Math.min(synced, starts.isEmpty() ? 0 : starts.last()));
    syncing = synced;
    assertOffsetsInOrder();
  }

  private void assertOffsetsInOrder() {
    assert starts.isEmpty() == (last == null) : "the log has a file without an entry";
    assert starts.isEmpty() || starts.last() < end - gathered.size() : "the last file is empty";
    assert synced <= syncing && syncing <= end - gathered.size()
        : "unwritten entries count as synced";
  }

  /** Has the finished files synced, so that a restart need not check them. */
  void syncFinishedFiles(FileSync sync) {
    if (!starts.isEmpty() && starts.last() > syncing) {
      long below = starts.last();
      int cutsBefore = cuts;
      syncing = below;
      assertOffsetsInOrder();
      sync.then(() -> mark(cuts == cutsBefore ? below : synced));
    }
  }

  /** Without room for the mark, a restart checks all files. */
  private void mark(long offset) {
    if (offset != synced) {
      marks.delete(synced);
      var _ = offset > 0 && marks.create(offset);
      synced = offset;
    }
  }

  /** The entries below this offset outlast a power cut. */
  public long synced() {
    return synced;
  }

  /** The entries from this offset on stay, even if the log then exceeds its size. */
  public void keepFrom(long offset) {
    boolean freesMore = offset > keptFrom;
    keptFrom = offset;
    if (freesMore && !starts.isEmpty()) {
      trim();
    }
  }

  /** Deletes the files that have only entries below this offset, even if the log has room. */
  public void dropBelow(long offset) {
    assert offset <= keptFrom : "the log drops entries that a replay needs";
    while (Objects.requireNonNullElse(starts.higher(start()), Long.MAX_VALUE) <= offset) {
      parts.delete(starts.removeFirst());
    }
  }

  private void trim() {
    while (starts.last() + fileBytes - start() > bytesMax && canSpareTheOldest()) {
      parts.delete(starts.removeFirst());
      assert start() <= keptFrom : "the log has dropped entries that a replay needs";
    }
  }

  private String name(long start) {
    return parts.name(start);
  }

  /** The offset of the oldest entry. */
  public long start() {
    return starts.isEmpty() ? end : starts.first();
  }

  public boolean isEmpty() {
    return starts.isEmpty();
  }

  public long end() {
    return end;
  }

  /** The position that follows the last entry. */
  public Position next() {
    return last == null ? Position.FIRST : last.next();
  }

  /** Null unless the log began with a tick. */
  public LogEntry.@Nullable Clock clock() {
    return last == null ? null : last.clock();
  }

  /**
   * The clock that the entries below this offset have left or, before the first tick, the one with
   * which that begins. Null if the log cannot tell yet.
   */
  public LogEntry.@Nullable Clock clockAt(long offset) {
    long at = offset;
    for (LogEntry entry = entryAt(at); clock() != null && entry != null; entry = entryAt(at)) {
      // The servers' time is decided only at the end of the restart from whose files they begin.
      Restart restart = entry.clock() == null ? null : entry.clock().restart();
      if (entry.clock() != null && (restart == null || restart.point() != base())) {
        return entry.clockBefore();
      }
      at += entry.length();
    }
    return at == end ? clock() : null;
  }

  /**
   * The log offset at which all servers last restarted from a copy of one server's data files; 0 if
   * they never have.
   */
  public long base() {
    LogEntry.Clock clock = clock();
    return clock == null ? 0 : clock.base();
  }

  /**
   * The unfinished restart of all servers from saved files, as of the log's last entry; or null.
   */
  public @Nullable Restart restart() {
    LogEntry.Clock clock = clock();
    return clock == null ? null : clock.restart();
  }

  /** The view after the last entry, or the first view in the place of one like it. */
  View view() {
    return last == null || last.view() == null ? View.FIRST : last.view();
  }

  /** The number of the last request or tick. */
  public long requests() {
    return last == null ? 0 : last.number();
  }

  /** True once an entry that was written whole could not be read. */
  public boolean isDamaged() {
    return damagedAt >= start() && damagedAt < end;
  }

  /** True if the files from this offset on may have a damaged entry. */
  boolean isDamagedFrom(long offset) {
    return isDamaged() && lastDamagedAt >= Objects.requireNonNullElse(starts.floor(offset), 0L);
  }

  /** The offset of the first damaged entry; the log's end if there is none. */
  public long damagedAt() {
    return isDamaged() ? damagedAt : end;
  }

  public String damagedFile() {
    return name(Objects.requireNonNull(starts.floor(damagedAt)));
  }

  /** Deletes the file with the first damage, which is not the last file, and all before it. */
  public void dropDamage() {
    while (isDamaged()) {
      parts.delete(starts.removeFirst());
    }
  }

  /** Writes another member's copy over the damaged entry; false if the disk has no room. */
  boolean overwriteDamage(LogEntry entry) {
    assert isDamaged() : "an intact entry is overwritten";
    long start = Objects.requireNonNull(starts.floor(damagedAt));
    long next = damagedAt + entry.length();
    if (!files.write(name(start), damagedAt - start, entry.encode())) {
      return false;
    }
    damagedAt = Long.MAX_VALUE;
    var _ = entryAt(next);
    return true;
  }

  private void noteDamage(long offset) {
    lastDamagedAt = isDamaged() ? Math.max(lastDamagedAt, offset) : offset;
    damagedAt = Math.min(damagedAt(), offset);
  }

  /**
   * Takes an entry, which the next {@link #flush} writes; false if the disk is known to be full.
   */
  boolean append(LogEntry entry) {
    boolean begins = starts.isEmpty() || end - starts.last() >= fileBytes;
    String file = begins ? name(end) : lastFile;
    // A write that exceeds the reserved room may fail, and must not take earlier entries with it.
    boolean exceeds = end <= reserved && end + entry.length() > reserved;
    if ((begins || isFull || exceeds) && !flush()) {
      return false;
    } else if (!begins) {
      gathered.writeBytes(entry.encode());
    } else if (!files.append(file, entry.encode())) {
      return false;
    }
    newest.add(end, entry);
    if (begins) {
      lastFile = file;
      starts.add(end);
      reserveAt = end;
      trim();
    }
    end += entry.length();
    last = entry;
    assertOffsetsInOrder();
    return true;
  }

  /** Writes the gathered entries; false if the disk has no room, and then they wait. */
  boolean flush() {
    isFull = gathered.size() > 0 && !files.append(lastFile, gathered.toByteArray());
    if (isFull) {
      reserved = 0;
    } else {
      gathered.reset();
    }
    return !isFull;
  }

  /**
   * Sets room aside behind the log's end, and returns the offset up to which entries will be
   * written even if the disk fills up meanwhile. That room ends with the last file.
   */
  public long reserve() {
    if (!starts.isEmpty() && end >= reserveAt) {
      long fileEnd = starts.last() + fileBytes;
      long wanted = Math.min(fileEnd, end + RESERVE_BYTES);
      boolean hasRoom = files.reserve(lastFile, wanted - starts.last());
      reserved = hasRoom ? wanted : reserved;
      reserveAt = end + (hasRoom ? RESERVE_BYTES / 2 : BLOCK_BYTES);
    }
    return reserved;
  }

  /** True while entries wait for room on the disk. */
  boolean isFull() {
    return isFull;
  }

  private boolean canSpareTheOldest() {
    Long second = starts.higher(start());
    return second != null && second <= keptFrom && end - second >= bytesMax / 2;
  }

  /** Deletes all entries; the next one gets this offset. */
  void clear(long nextOffset) {
    while (!starts.isEmpty()) {
      files.delete(name(starts.removeFirst()));
    }
    dropFrom(0);
    damagedAt = Long.MAX_VALUE;
    end = nextOffset;
  }

  /** The entry that begins at this offset; null if the log does not have it. */
  public @Nullable LogEntry entryAt(long offset) {
    LogEntry entry = peek(offset);
    if (entry == null && offset >= start() && offset < end) {
      noteDamage(offset);
    }
    return entry;
  }

  /** As {@link #entryAt}, of the files alone: no host may get what a restart would forget. */
  public @Nullable LogEntry writtenAt(long offset) {
    return offset < end - gathered.size() ? entryAt(offset) : null;
  }

  /** As {@link #entryAt}, for an offset at which no entry may begin. */
  public @Nullable LogEntry peek(long offset) {
    if (offset < start() || offset >= end) {
      return null;
    }
    LogEntry cached = newest.at(offset);
    return cached != null ? cached : readEntry(offset);
  }

  private @Nullable LogEntry readEntry(long offset) {
    long at = offset - blockAt;
    LogEntry known = at >= 0 && at < block.length ? LogEntry.decode(block, (int) at) : null;
    if (known != null) {
      return known;
    }
    blockAt = offset;
    block = bytes(offset, BLOCK_BYTES);
    int length = LogEntry.statedLength(block, 0);
    if (length > block.length && length <= LogEntry.BYTES_MAX) {
      block = bytes(offset, length);
    }
    return LogEntry.decode(block, 0);
  }

  /**
   * The first request or tick from this offset on whose number is higher; null if there is none.
   */
  public @Nullable Request stepAfter(long offset, long number) {
    long at = offset;
    for (LogEntry entry = peek(at); entry != null; entry = peek(at)) {
      if (entry.isStep() && entry.number() > number) {
        return Request.of(at, entry);
      }
      at += entry.length();
    }
    return null;
  }

  /** Encoded entries from any offset in the log on, at most to the end of one file. */
  public byte[] bytes(long from, int most) {
    long start = Objects.requireNonNull(starts.floor(from));
    return read(start, from, most);
  }

  /** Reads from the file that begins at {@code start}, and from what its disk has refused. */
  private byte[] read(long start, long from, int most) {
    boolean isWhole = flush() || start != starts.last();
    byte[] written = files.read(name(start), from - start, most);
    long refusedFrom = end - gathered.size();
    if (isWhole || from + written.length < refusedFrom) {
      return written;
    }
    int at = (int) (from + written.length - refusedFrom);
    int more = Math.min(most - written.length, gathered.size() - at);
    return ByteBuffer.allocate(written.length + more)
        .put(written)
        .put(gathered.toByteArray(), at, more)
        .array();
  }

  /** Visits all entries from an offset on, and perhaps some before it. */
  public void scan(long from, BiPredicate<Long, LogEntry> visitor) {
    long first = Objects.requireNonNullElse(starts.floor(from), start());
    for (long start : List.copyOf(starts.tailSet(first))) {
      long reached = scanFile(start, visitor);
      if (reached < Objects.requireNonNullElse(starts.higher(start), end)) {
        noteDamage(reached);
      }
    }
  }

  /** Returns the offset of the first entry that is damaged, or that the visitor refuses. */
  private long scanFile(long start, BiPredicate<Long, LogEntry> visitor) {
    byte[] bytes = read(start, start, Integer.MAX_VALUE);
    int at = 0;
    for (LogEntry entry = LogEntry.decode(bytes, at);
        entry != null && visitor.test(start + at, entry);
        entry = LogEntry.decode(bytes, at)) {
      at += entry.length();
    }
    return start + at;
  }
}
