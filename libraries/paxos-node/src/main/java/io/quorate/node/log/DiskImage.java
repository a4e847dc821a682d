package io.quorate.node.log;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A node's folder as a restart would find it. It takes no lock, and changes no file of the log. */
public final class DiskImage implements Disk {

  private static final Pattern OWNER = Pattern.compile("format [0-9]+\nnode ([0-9]{1,5})\n");

  private final LogFolder folder;
  private final LogMark mark;
  private final Segments segments;
  private final long end;

  private DiskImage(LogFolder folder) throws IOException {
    this.folder = folder;
    identify(folder);
    Path file = folder.path().resolve(LogMark.NAME);
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      this.mark = LogMark.of(file, channel, folder.logNumber());
    }
    this.segments = folder.found(mark.start(), StandardOpenOption.READ);
    Segments.End found = segments.findEnd(mark.start());
    mark.check(folder, found);
    this.end = found.offset();
  }

  /**
   * Opens a node's folder for reading.
   *
   * @throws BadFile if it is not a node's, cannot be read or is damaged
   */
  public static DiskImage of(Path path) {
    try {
      LogFolder folder = LogFolder.look(path);
      try {
        return new DiskImage(folder);
      } catch (Throwable e) {
        folder.release();
        throw e;
      }
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  public static boolean exists(Path path) {
    return Files.exists(path.resolve(LogFolder.IDENTITY));
  }

  /** The id of the node that a folder belongs to. Fails as {@link #of} does. */
  public static int nodeOf(Path path) {
    try {
      return identify(LogFolder.look(path));
    } catch (IOException e) {
      throw unreadable(path, e);
    }
  }

  private static int identify(LogFolder folder) throws IOException {
    String owner = folder.identify();
    Matcher lines = OWNER.matcher(owner);
    int node = lines.matches() ? Integer.parseInt(lines.group(1)) : 0;
    if (!owner.equals(FileDisk.identity(node))) {
      throw BadFile.whole(
          folder.toString(),
          "its log is a switch's, or of a newer format",
          "name a data directory of this version's nodes");
    }
    return node;
  }

  private static BadFile unreadable(Path path, IOException cause) {
    return Files.isRegularFile(path) || Files.notExists(path.resolve(LogFolder.IDENTITY))
        ? BadFile.whole(
            path.toString(),
            "it is not a node's data directory",
            "name the directory under 'data' in the node's file")
        : BadFile.whole(
            path.toString(),
            "it cannot be read: " + FileErrors.of(path, cause),
            "run this as the node's user");
  }

  @Override
  public long salt() {
    return folder.logNumber();
  }

  @Override
  public long start() {
    return mark.start();
  }

  @Override
  public long end() {
    return end;
  }

  @Override
  public long durable() {
    return Math.max(mark.durable(), mark.closedAt());
  }

  @Override
  public byte[] read(long from, long to) {
    return UncheckedIo.get(() -> segments.read(from, to));
  }

  /** Does nothing: a torn end stays in the files. */
  @Override
  public void cut(long at) {}

  @Override
  public void trim(long below) {
    throw new IllegalStateException("a disk image is read-only");
  }

  @Override
  public boolean append(byte[] bytes, int length) {
    return false;
  }

  @Override
  public void sync(Runnable done) {
    throw new IllegalStateException("a disk image is read-only");
  }

  @Override
  public void onFailure(Consumer<String> listener) {}

  @Override
  public SnapshotFiles snapshots() {
    return new SnapshotFolder(folder);
  }

  @Override
  public void close() {
    try {
      folder.release();
    } catch (IOException _) {
      // Nothing was written.
    }
  }

  @Override
  public String toString() {
    return folder.toString();
  }
}
