package io.quorate.node.log;

import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One group's part of a {@link SharedLog}. Each write returns a ticket, counted from 1 since the
 * log was opened. Writes become durable in the order of their tickets. For the log's thread only.
 */
public final class GroupLog {

  /** A checkpoint at which the group's log may begin later. */
  private record Position(long ticket, long sequence, long offset, long bytesBefore) {}

  private final SharedLog log;
  private final int number;
  private final List<Position> checkpoints = new ArrayList<>();
  private Descriptor descriptor;
  private LiveEntries live = new LiveEntries(1, Long.MAX_VALUE, 0);
  private long lastSequence;
  private long lastRecordSequence;
  private long bytesWritten;

  /** Where the stored entries are; kept until they have been replayed. */
  private @Nullable StoredGroup index;

  /** The last ticket given out, the last one in a sync, and the last durable one. */
  private long appended;

  private long syncing;
  private long durable;
  private boolean dropped;
  private Runnable listener = () -> {};

  GroupLog(SharedLog log, int number, String name) {
    this.log = log;
    this.number = number;
    this.descriptor = new Descriptor(1, name, new byte[0]);
  }

  GroupLog(SharedLog log, int number, StoredGroup stored) {
    this.log = log;
    this.number = number;
    this.descriptor = stored.descriptor();
    this.live = stored.live();
    this.lastSequence = stored.lastSequence();
    this.lastRecordSequence = lastSequence;
    this.index = stored;
  }

  /**
   * The records that were appended so far and not released, durable or not. The iterator reads them
   * from the disk, and throws {@link UncheckedIOException} if it cannot. The log may be used
   * meanwhile, but a release, a drop or another replay of this group invalidates the iterator.
   *
   * <p>After an append or an earlier replay, this call first scans the whole log.
   */
  public Iterator<StoreRecord> replay() {
    if (lastRecordSequence == 0 || dropped) {
      return Collections.emptyIterator();
    }
    if (index == null || index.lastSequence() < lastRecordSequence) {
      index = log.scanAgain(number);
    }
    return log.cursor(this, index);
  }

  /** Appends a record of any length, and returns its ticket. */
  public long append(StoreRecord record) {
    int length = RecordCodec.unframedLength(record);
    RecordCodec.writeUnframed(record, begin(LogEntry.RECORD, length));
    lastRecordSequence = lastSequence;
    long ticket = nextTicket();
    if (record instanceof StoreRecord.Checkpoint) {
      long bytesBefore = bytesWritten - LogEntry.HEADER_BYTES - length;
      checkpoints.add(new Position(ticket, lastSequence, log.writer().offset(), bytesBefore));
    }
    return ticket;
  }

  /**
   * Discards the records before the last checkpoint whose ticket is at most this one. Does nothing
   * if there is no such checkpoint. The next sync makes this durable.
   */
  public void release(long ticket) {
    int count = 0;
    while (count < checkpoints.size() && checkpoints.get(count).ticket() <= ticket) {
      count++;
    }
    if (count > 0) {
      Position base = checkpoints.get(count - 1);
      checkpoints.subList(0, count).clear();
      describe(new Descriptor(base.sequence(), name(), descriptor.metadata()));
      long firstOffset = Math.max(base.offset(), live.firstOffset());
      live = new LiveEntries(base.sequence(), firstOffset, bytesWritten - base.bytesBefore());
      discardIndex();
      log.released();
    }
  }

  /** The bytes that this group keeps in the log. */
  public long retainedBytes() {
    return live.bytes();
  }

  /** The host's own data about the group; empty at first. */
  public byte[] metadata() {
    return descriptor.metadata().clone();
  }

  /** Replaces the metadata and returns a ticket. Every release repeats it, so keep it short. */
  public long putMetadata(byte[] bytes) {
    describe(new Descriptor(descriptor.baseSequence(), name(), bytes.clone()));
    return nextTicket();
  }

  /** Deletes the group and returns a ticket. Its name is free for a new group at once. */
  public long drop() {
    begin(LogEntry.DROP, 0);
    dropped = true;
    checkpoints.clear();
    discardIndex();
    log.remove(this);
    return nextTicket();
  }

  /** The last ticket given out. */
  public long appended() {
    return appended;
  }

  /** The last ticket that is durable. */
  public long durable() {
    return durable;
  }

  /** Sets what runs whenever {@link #durable} has advanced. */
  public void onDurable(Runnable action) {
    listener = action;
  }

  private void describe(Descriptor next) {
    byte[] body = next.encode();
    begin(LogEntry.DESCRIPTOR, body.length).put(body);
    descriptor = next;
  }

  /** Writes an entry's header, and returns the buffer for its body. */
  private ByteBuffer begin(byte kind, int bodyBytes) {
    if (dropped) {
      throw new IllegalStateException("the group was dropped");
    }
    if (lastSequence == 0 && kind != LogEntry.DESCRIPTOR) {
      describe(descriptor);
    }
    int length = Math.addExact(LogEntry.HEADER_BYTES, bodyBytes);
    ByteBuffer out = log.writer().reserve(length);
    LogEntry.putHeader(out, bodyBytes, kind, number, ++lastSequence);
    live.add(length, log.writer().offset());
    bytesWritten += length;
    return out;
  }

  private long nextTicket() {
    if (appended == syncing) {
      log.awaitSync(this);
    }
    return ++appended;
  }

  void syncStarted() {
    syncing = appended;
  }

  void syncFinished() {
    durable = syncing;
    listener.run();
  }

  /** Compaction has copied an entry into the block at this offset. */
  void copied(LogEntry entry, long offset) {
    live.copied(entry.sequence(), offset, lastSequence);
    if (index != null) {
      index.locate(entry, offset);
    }
  }

  boolean maintains(StoredGroup stored) {
    return stored.equals(index);
  }

  void discardIndex() {
    index = null;
  }

  int number() {
    return number;
  }

  String name() {
    return descriptor.name();
  }

  boolean isEmpty() {
    return lastSequence == 0;
  }

  LiveEntries live() {
    return live;
  }
}
