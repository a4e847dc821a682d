package io.quorate.hosts.site;

import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Fills the gaps and replaces the damaged entries of a member's packet log from the others' logs,
 * and serves theirs. All logs hold the same bytes at the same offsets, so this is a plain copy.
 */
public final class LogRepair {

  private static final byte[] NOTHING = {};

  private static final int TRIMMED_PATIENCES = 3;

  private final Site site;
  private final OrderedPackets packets;
  private final PacketLog log;
  private final Peers peers;

  /** The beginning of an entry, which belongs at {@link #partialAt}. */
  private byte[] partial = NOTHING;

  private long partialAt;

  /** The members whose logs begin after {@link #partialAt}, and when the first has said so. */
  private final BitSet trimmed = new BitSet();

  private long trimmedNs;

  private boolean wasDamaged;

  public LogRepair(Site site, OrderedPackets packets) {
    this.site = site;
    this.packets = packets;
    this.log = packets.log;
    this.peers = new Peers(site);
  }

  /** Returns when to call again. */
  public long pump() {
    if (log.isDamaged() && !wasDamaged) {
      site.note(
          HostEvent.Kind.NEEDS_HELP,
          "",
          "the file %s of %s is damaged, and is repaired if another member has its entries"
              .formatted(log.damagedFile(), site.switchName));
    }
    wasDamaged = log.isDamaged();
    return isNeeded() ? peers.insist(new Note.LogWanted(wanted())) : Long.MAX_VALUE;
  }

  private boolean isNeeded() {
    return packets.hasGap() || log.isDamaged();
  }

  /** Old damage stops only a replay, so a gap comes first. */
  private long lacksFrom() {
    return packets.hasGap() && !packets.hasRecentDamage() ? log.end() : log.damagedAt();
  }

  private long wanted() {
    if (partialAt != lacksFrom()) {
      partialAt = lacksFrom();
      trimmed.clear();
      partial = NOTHING;
    }
    return partialAt + partial.length;
  }

  public void serve(int node, Note.LogWanted wanted) {
    long from = Math.max(wanted.from(), log.start());
    for (int left = Peers.BURST; left > 0 && from < log.end(); left--) {
      byte[] bytes = log.bytes(from, site.noteBytesMax - Note.HEADER_BYTES);
      boolean isLast = left == 1 || from + bytes.length == log.end();
      site.output.toMember(
          node, new Note.LogPart(from, from == log.start(), isLast, bytes).encode());
      from += bytes.length;
    }
  }

  public void take(int node, Note.LogPart part) {
    if (!isNeeded()) {
      return;
    }
    if (part.isOldest() && part.from() > wanted()) {
      giveUpBelow(node, part.from());
    }
    long known = wanted() - part.from();
    if (known < 0 || known >= part.bytes().length) {
      return;
    }
    trimmed.clear();
    int before = partial.length;
    partial = Arrays.copyOf(partial, before + part.bytes().length - (int) known);
    System.arraycopy(part.bytes(), (int) known, partial, before, partial.length - before);
    if (addWholeEntries() && part.isLast() && isNeeded()) {
      peers.ask(node, new Note.LogWanted(wanted()));
    }
  }

  /**
   * A member no longer has the wanted entry. On a disk, the other members are asked before anything
   * is deleted.
   */
  private void giveUpBelow(int node, long oldest) {
    trimmedNs = trimmed.isEmpty() ? site.nowNs() : trimmedNs;
    trimmed.set(node);
    if (site.setup.upkeep().isOnDisk()
        && trimmed.cardinality() < site.members - 1
        && site.nowNs() - trimmedNs < TRIMMED_PATIENCES * site.patienceNs) {
      return;
    }
    if (partialAt < log.end() && !packets.hasRecentDamage()) {
      log.dropDamage();
    } else {
      packets.beginAt(oldest);
    }
  }

  /** False if an entry is damaged or does not follow the last, or the disk is full. */
  private boolean addWholeEntries() {
    while (partial.length >= Integer.BYTES && partialAt == lacksFrom()) {
      int length = LogEntry.statedLength(partial, 0);
      if (length > partial.length && length <= LogEntry.BYTES_MAX) {
        break;
      }
      LogEntry entry = LogEntry.decode(partial, 0);
      boolean isFirst = log.isEmpty() && log.end() > 0;
      boolean follows =
          entry != null
              && (isFirst || partialAt < log.end() || entry.position().equals(log.next()));
      if (entry == null
          || !follows
          || !(partialAt < log.end() ? packets.repair(entry) : packets.add(entry))) {
        site.output.count(follows ? Count.NOT_LOGGED : Count.MALFORMED_NOTE);
        partial = NOTHING;
        return false;
      }
      partial = Arrays.copyOfRange(partial, length, partial.length);
      partialAt += length;
    }
    return true;
  }
}
