package io.quorate.node.log;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The folder of one log, held by one process at a time.
 *
 * <pre>
 *   lock                       see FolderLock
 *   identity                   whose log it is, its own random number, the size of its segments
 *   mark                       see LogMark; created last, so without it nothing was ever stored here
 *   00000000000000000000.seg   a segment, named by the offset of its first byte
 *   *.new                      unfinished; the log deletes its own when it is opened
 * </pre>
 */
final class LogFolder {

  static final String IDENTITY = "identity";
  static final String NEW = ".new";
  private static final Pattern IDENTITY_LINES =
      Pattern.compile("(?s)(.*)log ([0-9a-f]{16})\nsegment-bytes ([0-9]{1,10})\n");
  private static final Pattern SEGMENT_NAME = Pattern.compile("([0-9]{20})\\.seg");
  private static final int IDENTITY_BYTES_MAX = 4096;

  private static final Pattern UNFINISHED =
      Pattern.compile("(identity|mark|[0-9]{20}\\.seg|[0-9]+\\.snapshot)\\.new");

  private final Path folder;
  private final Opening opening;

  /** Null if opened read-only. */
  private final @Nullable FolderLock lock;

  private final FolderWatch watch;

  /** The files that may be open. Releasing the folder closes them, however far a start has come. */
  private final Queue<FileChannel> channels = new ConcurrentLinkedQueue<>();

  private long logNumber;
  private int segmentBytes;

  private LogFolder(Path folder, Opening opening, boolean locks) throws IOException {
    this.folder = folder;
    this.opening = opening;
    this.watch = new FolderWatch(folder);
    this.lock = locks ? FolderLock.take(folder, Files.exists(folder.resolve(IDENTITY))) : null;
  }

  /** Locks or creates a folder; throws {@link BadFile} if it is in use or another member's. */
  static LogFolder take(Path folder, String identity, int segmentBytes, Opening opening)
      throws IOException {
    PrivateFiles.createFolder(folder.toAbsolutePath());
    return take(folder.toRealPath(), opening, taken -> taken.identify(identity, segmentBytes));
  }

  /** Locks an existing log, whichever member it belongs to. */
  static LogFolder take(Path folder) throws IOException {
    return take(folder.toRealPath(), FileChannel::open, LogFolder::identify);
  }

  /** Opens a member's log read-only, without locking it. */
  static LogFolder look(Path folder, LogIdentity identity) throws IOException {
    LogFolder seen = look(folder);
    LogIdentity.check(folder.toString(), identity.text(), seen.identify());
    return seen;
  }

  /** As {@link #look(Path, LogIdentity)}; the caller must {@linkplain #identify() identify} it. */
  static LogFolder look(Path folder) throws IOException {
    return new LogFolder(folder.toRealPath(), FileChannel::open, false);
  }

  /** Validates a folder when it is opened. */
  @FunctionalInterface
  private interface Look {
    void at(LogFolder folder) throws IOException;
  }

  private static LogFolder take(Path real, Opening opening, Look first) throws IOException {
    LogFolder taken = new LogFolder(real, opening, true);
    try {
      first.at(taken);
      taken.watch.add(real.resolve(FolderLock.NAME));
      taken.watch.add(real.resolve(IDENTITY));
      return taken;
    } catch (Throwable e) {
      taken.release();
      throw e;
    }
  }

  private void identify(String identity, int segmentBytesWanted) throws IOException {
    Path file = folder.resolve(IDENTITY);
    if (!Files.exists(file)) {
      if (!segmentFiles().isEmpty() || Files.exists(folder.resolve(LogMark.NAME))) {
        throw Segment.damaged(file, "it is missing, but the folder contains a log");
      }
      long number = new SecureRandom().nextLong();
      String text =
          identity
              + String.format(
                  Locale.ROOT, "log %016x\nsegment-bytes %s\n", number, segmentBytesWanted);
      make(file, StandardCharsets.UTF_8.encode(text));
    }
    LogIdentity.check(folder.toString(), identity, identify());
  }

  /** Reads the identity file and returns the lines that name the owner. */
  String identify() throws IOException {
    Path file = folder.resolve(IDENTITY);
    if (Files.size(file) > IDENTITY_BYTES_MAX) {
      throw Segment.damaged(file, "it is damaged");
    }
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    Matcher lines = IDENTITY_LINES.matcher(text);
    if (!lines.matches()) {
      throw Segment.damaged(file, "it is damaged");
    }
    logNumber = Long.parseUnsignedLong(lines.group(2), 16);
    long bytes = Long.parseLong(lines.group(3));
    if (bytes < LogOptions.SEGMENT_BYTES_MIN
        || bytes > 1 << 30
        || bytes % Segment.HEADER_BYTES != 0) {
      throw Segment.damaged(file, "it is damaged");
    }
    segmentBytes = (int) bytes;
    return lines.group(1);
  }

  Path path() {
    return folder;
  }

  long logNumber() {
    return logNumber;
  }

  int segmentBytes() {
    return segmentBytes;
  }

  /** Reads the mark, or creates it for a new log. A non-empty log without a mark is rejected. */
  LogMark mark() throws IOException {
    Path file = folder.resolve(LogMark.NAME);
    if (!Files.exists(file)) {
      List<Path> found = segmentFiles();
      for (Path segment : found) {
        if (!isNew(segment)) {
          throw Segment.damaged(file, "it is missing, but the folder contains a log");
        }
      }
      for (Path segment : found) {
        Files.delete(segment);
      }
      Segment first = makeSegment(0);
      Segments alone = new Segments(logNumber);
      alone.add(first);
      alone.endAt(0, 0);
      first.close();
      make(file, LogMark.fresh(logNumber));
    }
    watch.add(file);
    FileChannel channel = channel(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    return LogMark.of(file, channel, logNumber);
  }

  /** True if it is the first segment and has never held anything but a trailer. */
  private boolean isNew(Path segment) throws IOException {
    Segments alone = new Segments(logNumber);
    long base = base(segment);
    try (Segment only = open(segment, base, StandardOpenOption.READ)) {
      alone.add(only);
      return base == 0 && alone.isNew();
    }
  }

  /**
   * Opens the segment that holds the log's first byte and all later ones. Deletes earlier and
   * unfinished ones.
   *
   * @throws BadFile if one is damaged or missing
   */
  Segments segments(long start) throws IOException {
    for (Path file : FileTrees.list(folder)) {
      if (UNFINISHED.matcher(file.getFileName().toString()).matches()) {
        Files.delete(file);
      }
    }
    for (Path file : segmentFiles()) {
      if (base(file) < firstBase(start)) {
        Files.delete(file);
      } else {
        PrivateFiles.restrict(file);
        watch.add(file);
      }
    }
    Segments segments = found(start, StandardOpenOption.READ, StandardOpenOption.WRITE);
    syncFolder();
    return segments;
  }

  /** Offset of the segment that holds this byte. */
  private long firstBase(long start) {
    int payloadBytes = segmentBytes - Segment.HEADER_BYTES;
    return start / payloadBytes * payloadBytes;
  }

  /** As {@link #segments}, but read-only. */
  Segments found(long start, OpenOption... how) throws IOException {
    long next = firstBase(start);
    Segments segments = new Segments(logNumber);
    for (Path file : segmentFiles()) {
      long base = base(file);
      if (base < firstBase(start)) {
        continue;
      }
      if (base != next) {
        throw Segment.damaged(file, "the segment that begins at byte " + next + " is missing");
      }
      segments.add(open(file, base, how));
      next += segmentBytes - Segment.HEADER_BYTES;
    }
    if (segments.count() == 0) {
      throw Segment.damaged(folder, "the segment that begins at byte " + next + " is missing");
    }
    return segments;
  }

  private Segment open(Path file, long base, OpenOption... how) throws IOException {
    return Segment.of(file, channel(file, how), logNumber, base, segmentBytes);
  }

  private FileChannel channel(Path file, OpenOption... how) throws IOException {
    channels.removeIf(each -> !each.isOpen());
    FileChannel channel = opening.open(file, how);
    channels.add(channel);
    return channel;
  }

  private List<Path> segmentFiles() throws IOException {
    return FileTrees.list(folder).stream().filter(each -> base(each) >= 0).sorted().toList();
  }

  private static long base(Path file) {
    Matcher name = SEGMENT_NAME.matcher(file.getFileName().toString());
    if (!name.matches() || name.group(1).compareTo("09223372036854775807") > 0) {
      return -1;
    }
    return Long.parseLong(name.group(1));
  }

  /** Creates a segment. A failure leaves no file. */
  Segment makeSegment(long base) throws IOException {
    Path file = folder.resolve(String.format(Locale.ROOT, "%020d.seg", base));
    Path half = folder.resolve(file.getFileName() + NEW);
    FileChannel channel = create(half);
    try {
      Segment.fill(channel, logNumber, base, segmentBytes);
      AtomicFile.renameDurably(half, file);
      watch.add(file);
      return new Segment(file, channel, base, segmentBytes);
    } catch (IOException e) {
      channel.close();
      watch.checkFolder();
      Files.deleteIfExists(half);
      Files.deleteIfExists(file);
      throw e;
    }
  }

  FileChannel create(Path file) throws IOException {
    watch.checkFolder();
    Files.deleteIfExists(file);
    PrivateFiles.createFile(file);
    return channel(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private void make(Path file, ByteBuffer bytes) throws IOException {
    Path half = folder.resolve(file.getFileName() + NEW);
    try (FileChannel channel = create(half)) {
      while (bytes.hasRemaining()) {
        channel.write(bytes, bytes.position());
      }
      channel.force(true);
    }
    AtomicFile.renameDurably(half, file);
  }

  void delete(List<Segment> segments) throws IOException {
    watch.checkFolder();
    for (Segment segment : segments) {
      segment.close();
      watch.remove(segment.file());
      Files.delete(segment.file());
    }
    syncFolder();
  }

  /** Makes the folder's entries durable. */
  void syncFolder() throws IOException {
    FileTrees.sync(folder);
  }

  /** The free space that this process may use, in bytes. */
  long usableBytes() throws IOException {
    return Files.getFileStore(folder).getUsableSpace();
  }

  @Override
  public String toString() {
    return folder.toString();
  }

  FolderWatch watch() {
    return watch;
  }

  /** Throws if the files or the lock are no longer this log's. */
  void check() throws IOException {
    watch.check();
    if (lock != null && !lock.renew()) {
      throw new IOException("another process has taken its lock");
    }
  }

  /** Closes all files, and then unlocks the folder. */
  void release() throws IOException {
    try {
      for (FileChannel channel : channels) {
        channel.close();
      }
    } finally {
      if (lock != null) {
        lock.release();
      }
    }
  }
}
