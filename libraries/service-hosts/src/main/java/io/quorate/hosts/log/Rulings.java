package io.quorate.hosts.log;

import io.quorate.hosts.driver.HostFiles;
import java.util.ArrayDeque;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Ruling}s that a member knows. A ruling follows its step in the log, but a replay needs
 * it before that step. So the member keeps the entries of all rulings in a short log of their own.
 */
public final class Rulings {

  public static final String PREFIX = "rulings1-";

  final KeptEntries copies;
  private final PacketLog log;
  private final TreeMap<Long, Ruling> byStep = new TreeMap<>();
  private final ArrayDeque<Ruling> news = new ArrayDeque<>();

  /** The most steps by which a ruling reaches beyond its own step. */
  private long reach;

  /** The last step that any ruling covers. */
  private long last;

  /** All rulings are known that the intact entries from this offset on have. */
  private long searchedFrom = Long.MAX_VALUE;

  Rulings(HostFiles files, PacketLog log) {
    this.log = log;
    this.copies = new KeptEntries(files, PREFIX, log, (_, entry) -> add(entry) ? entry : null);
    news.clear();
  }

  /** True if the entry is the first ruling on its step. */
  private boolean add(LogEntry entry) {
    Ruling ruling = entry.kind() == LogEntry.Kind.RULING ? Ruling.decode(entry.packet()) : null;
    if (ruling == null || byStep.putIfAbsent(ruling.step(), ruling) != null) {
      return false;
    }
    reach = Math.max(reach, ruling.copiesUpTo() - ruling.step());
    last = Math.max(last, ruling.copiesUpTo());
    return news.add(ruling);
  }

  /**
   * Call when a server fails at the step with this offset. A bad disk may have taken the copy of
   * its ruling without a trace, so this reads the log itself.
   */
  public void searchFrom(long offset) {
    if (offset < searchedFrom) {
      searchedFrom = offset;
      copies.addAll(log, offset);
    }
  }

  /** The damage has hidden the entries behind this one too. */
  void repaired(long offset, LogEntry entry) {
    copies.add(offset, entry);
    searchedFrom = Long.MAX_VALUE;
  }

  /** Null if the log has no ruling on the step. */
  public @Nullable Ruling on(long step) {
    return byStep.get(step);
  }

  /** Removes the oldest ruling that has come since the process began; null if there is none. */
  public @Nullable Ruling pollNew() {
    return news.poll();
  }

  public long skipped() {
    return byStep.values().stream().filter(Ruling::dropsRequest).count();
  }

  public boolean skips(LogEntry step) {
    if (step.number() > last || step.kind() != LogEntry.Kind.REQUEST) {
      return false;
    }
    Request request = Request.of(0, step);
    return byStep.subMap(step.number() - reach, true, step.number(), true).values().stream()
        .anyMatch(each -> each.skips(step.number(), request.payload(), request.isJoined()));
  }
}
