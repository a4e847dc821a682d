package io.quorate.node.log;

import io.quorate.base.file.BadFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * One log for all groups of a node, so that they share writes and syncs. It compacts itself: its
 * size tends to at most twice what the groups have not released, plus 32 MiB.
 *
 * <p>For one thread at a time. It has no thread or clock of its own, so it is deterministic if its
 * disk is.
 *
 * <p><b>Compaction.</b> When a group's snapshot is durable, the group releases the records before
 * it. If the log is longer than twice the unreleased entries plus 32 MiB, each sync also copies
 * some of the oldest unreleased entries to the end. So an idle group, or one that the program has
 * not joined, does not keep old segments. The files take up to three segments more than the log.
 *
 * <p><b>A restart</b> reads the log twice to check and index it, with 8 bytes of memory an entry.
 * Each group then streams its own records. A gap in a group's sequence numbers is damage.
 *
 * <p><b>A full or failed disk</b> stops all groups of the node, until it is opened again. So does
 * any other failure to create a segment, such as a lack of file descriptors; the message names the
 * cause. The event loop never waits for a segment. A sync of more than 10 ms is the JFR event
 * {@code io.quorate.LogSync}.
 */
public final class SharedLog implements AutoCloseable {

  static final String NO_ROOM =
      "the disk has no room for the log; free some space and restart the node";

  private static final long SLACK_BYTES = 32 << 20;

  private final Disk disk;
  private final Consumer<String> failed;
  private final BlockWriter writer;
  private final Compactor compactor;
  private final Map<String, GroupLog> byName = new TreeMap<>();
  private final Map<Integer, GroupLog> byNumber = new LinkedHashMap<>();

  /** The groups that have written since the last sync began. */
  private final List<GroupLog> unsynced = new ArrayList<>();

  private int lastNumber;
  private long syncsStarted;
  private boolean syncRunning;
  private boolean syncRequested;

  /** True once the log has failed or is closed. */
  private boolean stopped;

  private SharedLog(Disk disk, Consumer<String> failed, long slackBytes, LogScan found) {
    this.disk = disk;
    this.failed = failed;
    this.writer = new BlockWriter(disk);
    this.compactor = new Compactor(disk, writer, byNumber, slackBytes);
    this.lastNumber = found.lastNumber();
    found.groups().forEach((number, stored) -> add(new GroupLog(this, number, stored)));
    disk.onFailure(this::fail);
  }

  /**
   * Reads a log and cuts off what a crash has torn. The log owns the disk from now on, and closes
   * it if this fails.
   *
   * @param failed told once, in one line, that the disk is full or has failed; possibly from within
   *     {@link #sync}. Nothing becomes durable after that.
   * @throws BadFile if anything that was durable is damaged or missing
   */
  public static SharedLog open(Disk disk, Consumer<String> failed) {
    return open(disk, failed, SLACK_BYTES);
  }

  static SharedLog open(Disk disk, Consumer<String> failed, long slackBytes) {
    try {
      LogScan found = LogScan.of(disk);
      disk.cut(found.end());
      return new SharedLog(disk, failed, slackBytes, found);
    } catch (Throwable e) {
      disk.close();
      throw e;
    }
  }

  /** The names of the groups that have written anything, sorted. */
  public List<String> groups() {
    return byName.values().stream().filter(each -> !each.isEmpty()).map(GroupLog::name).toList();
  }

  /** The log of a group, which is empty if the group is new. */
  public GroupLog group(String name) {
    GroupLog group = byName.get(name);
    if (group == null) {
      if (!StandardCharsets.UTF_8.newEncoder().canEncode(name)) {
        throw new IllegalArgumentException("a group's name must be valid Unicode");
      }
      lastNumber = Math.incrementExact(lastNumber);
      group = new GroupLog(this, lastNumber, name);
      add(group);
    }
    return group;
  }

  /** Starts making all writes durable. If a sync is running, the next one follows it. */
  public void sync() {
    syncRequested = !unsynced.isEmpty();
    startSync();
  }

  private void startSync() {
    if (stopped || syncRunning || !(syncRequested || compactor.isBehind())) {
      return;
    }
    long start;
    try {
      start = compactor.step();
    } catch (UncheckedIOException e) {
      fail(disk + ": the log cannot be read: " + e.getMessage());
      return;
    }
    writer.flush();
    if (writer.wasRefused()) {
      fail(disk + ": " + NO_ROOM);
      return;
    }
    List<GroupLog> covered = List.copyOf(unsynced);
    covered.forEach(GroupLog::syncStarted);
    unsynced.clear();
    syncRequested = false;
    syncRunning = true;
    syncsStarted++;
    disk.sync(() -> finishSync(covered, start));
  }

  private void finishSync(List<GroupLog> covered, long start) {
    if (!stopped && start > disk.start()) {
      disk.trim(start);
    }
    for (GroupLog group : covered) {
      if (!stopped) {
        group.syncFinished();
      }
    }
    syncRunning = false; // Only now, so that all that the listeners write shares one sync.
    startSync();
  }

  private void fail(String line) {
    if (!stopped) {
      stopped = true;
      failed.accept(line);
    }
  }

  /** The number of the sync in progress, counted from 1; 0 if there is none. */
  public long runningSync() {
    return syncRunning ? syncsStarted : 0;
  }

  /** The bytes that are written and not yet durable. */
  public long unsyncedBytes() {
    return writer.end() - disk.durable();
  }

  /** The length of the log, without the unused space in its files. */
  public long sizeBytes() {
    return writer.end() - disk.start();
  }

  /** Makes all writes durable, without telling any listener, and closes the disk. */
  @Override
  public void close() {
    if (!stopped) {
      stopped = true;
      writer.flush();
    }
    disk.close();
  }

  private void add(GroupLog group) {
    byName.put(group.name(), group);
    byNumber.put(group.number(), group);
  }

  void remove(GroupLog group) {
    byName.remove(group.name());
    byNumber.remove(group.number());
    released();
  }

  void released() {
    compactor.requestStep();
  }

  void awaitSync(GroupLog group) {
    unsynced.add(group);
  }

  BlockWriter writer() {
    return writer;
  }

  StoredGroup scanAgain(int number) {
    writer.flush();
    if (stopped || writer.wasRefused()) {
      throw new UncheckedIOException(new IOException(disk + ": the log has failed or is closed"));
    }
    return Objects.requireNonNull(LogScan.of(disk).groups().get(number));
  }

  RecordCursor cursor(GroupLog group, StoredGroup index) {
    return new RecordCursor(disk, writer, group, index);
  }
}
