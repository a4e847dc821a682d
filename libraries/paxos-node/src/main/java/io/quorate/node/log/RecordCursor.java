package io.quorate.node.log;

import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Queue;

/** Reads one group's records in order, a block at a time, while the log is in use. */
final class RecordCursor implements Iterator<StoreRecord> {

  private final Disk disk;
  private final BlockWriter writer;
  private final GroupLog group;
  private final StoredGroup index;
  private final Queue<StoreRecord> ready = new ArrayDeque<>();
  private BlockReader reader;
  private long sequence;

  RecordCursor(Disk disk, BlockWriter writer, GroupLog group, StoredGroup index) {
    this.disk = disk;
    this.writer = writer;
    this.group = group;
    this.index = index;
    this.reader = new BlockReader(disk, disk.durable());
    this.sequence = index.descriptor().baseSequence();
  }

  @Override
  public boolean hasNext() {
    while (ready.isEmpty() && sequence <= index.lastSequence()) {
      readBlock();
    }
    return !ready.isEmpty();
  }

  @Override
  public StoreRecord next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return ready.remove();
  }

  private void readBlock() {
    if (!group.maintains(index)) {
      throw new IllegalStateException(
          "the group was released, dropped or replayed again meanwhile");
    }
    long offset = index.offsetOf(sequence);
    if (offset >= reader.end()) {
      writer.flush();
      reader = new BlockReader(disk, disk.end());
    }
    ByteBuffer block = reader.readIntact(offset);
    while (block.hasRemaining() && sequence <= index.lastSequence()) {
      LogEntry entry = LogEntry.next(block);
      if (entry.group() == group.number() && entry.sequence() == sequence) {
        take(entry);
      }
    }
    if (sequence > index.lastSequence()) {
      group.discardIndex();
    }
  }

  private void take(LogEntry entry) {
    try {
      if (entry.kind() == LogEntry.RECORD) {
        ready.add(RecordCodec.readUnframed(entry.body()));
      }
      sequence++;
    } catch (IllegalArgumentException e) {
      throw new UncheckedIOException(new IOException(disk + ": " + e.getMessage(), e));
    }
  }
}
