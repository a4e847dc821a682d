package io.quorate.ovs.record;

import io.quorate.paxos.Event;
import io.quorate.paxos.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Decodes the blocks of {@link InputEncoder}. Malformed input throws {@link
 * IllegalArgumentException} or, if truncated, {@link java.nio.BufferUnderflowException}.
 */
final class InputDecoder {

  private ByteBuffer block = ByteBuffer.allocate(0);
  private long format;
  private boolean first = true;
  private long lastNs;

  void block(byte[] bytes, int length) {
    block = ByteBuffer.wrap(bytes, 0, length);
    first = true;
  }

  boolean hasMore() {
    return block.hasRemaining();
  }

  /** Kind of the record that comes next. */
  int peek() {
    return block.get(block.position());
  }

  InputHeader header() {

    byte[] magic = new byte[InputEncoder.MAGIC.length];
    block.get(magic);
    if (!Arrays.equals(magic, InputEncoder.MAGIC)) {
      throw new IllegalArgumentException("it is not an input log");
    }
    format = varint();
    if (format < InputEncoder.OLDEST_FORMAT || format > InputEncoder.FORMAT) {
      throw new IllegalArgumentException(
          "format "
              + format
              + ", this program reads "
              + InputEncoder.OLDEST_FORMAT
              + " to "
              + InputEncoder.FORMAT);
    }
    boolean hasClock =
        format == InputEncoder.FIRST_FORMAT_WITH_CLOCK
            || (format > InputEncoder.FIRST_FORMAT_WITH_CLOCK && format % 2 == 0);
    InputHeader header = new InputHeader(text(), text(), small(), small(), hasClock);
    if (block.hasRemaining()) {
      throw new IllegalArgumentException("its header is too long");
    }
    return header;
  }

  /** The format that the header named. */
  long format() {
    return format;
  }

  private String text() {
    return new String(bytes(InputHeader.TEXT_BYTES_MAX), StandardCharsets.UTF_8);
  }

  /** The fixed part of a start record. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  record Start(
      long timeNs,
      int incarnation,
      long seed,
      long logSalt,
      long logStart,
      long logBytes,
      long[] registers) {}

  Start start() {

    int kind = block.get();
    long timeNs = time();
    if (kind != InputEncoder.STARTED) {
      throw new IllegalArgumentException("expected a start record, found kind " + kind);
    }
    return new Start(
        timeNs, small(), block.getLong(), block.getLong(), count(), count(), registers());
  }

  private long[] registers() {
    long count = count();
    if (count > Math.min(InputEncoder.REGISTERS_MAX, block.remaining() / Long.BYTES)) {
      throw new IllegalArgumentException("the number of registers is out of range: " + count);
    }
    long[] registers = new long[(int) count];
    for (int serviceIndex = 0; serviceIndex < registers.length; serviceIndex++) {
      registers[serviceIndex] = block.getLong();
    }
    return registers;
  }

  byte[] chunk() {

    int kind = block.get();
    time();
    if (kind != InputEncoder.CHUNK) {
      throw new IllegalArgumentException("expected the log of a start, found kind " + kind);
    }
    return bytes(InputEncoder.CHUNK_BYTES);
  }

  Input record() {

    int kind = block.get();
    long timeNs = time();
    return switch (kind) {
      case InputEncoder.ARRIVED ->
          new Input.Arrived(timeNs, small(), bytes(InputEncoder.FRAME_BYTES_MAX));
      case InputEncoder.RELAYED -> new Input.Relayed(timeNs, bytes(InputEncoder.FRAME_BYTES_MAX));
      case InputEncoder.WALL_CLOCK -> new Input.WallClock(timeNs, block.getLong());
      case InputEncoder.SYNC_STARTED -> new Input.SyncStarted(timeNs);
      case InputEncoder.SYNCED -> new Input.Synced(timeNs);
      case InputEncoder.PUMPED -> new Input.Pumped(timeNs);
      case InputEncoder.STOPPED -> new Input.Stopped(timeNs);
      case InputEncoder.DOUBTED -> new Input.Doubted(timeNs);
      case InputEncoder.DISK_REFUSED -> new Input.Refused(timeNs, Input.Asked.DISK, count());
      case InputEncoder.PORT_REFUSED -> new Input.Refused(timeNs, Input.Asked.PORT, count());
      case InputEncoder.DIGEST -> new Input.Digest(timeNs, count(), block.getLong());
      case InputEncoder.ENDED -> new Input.Ended(timeNs, count());
      default -> new Input.Stepped(timeNs, event(kind));
    };
  }

  private Event event(int kind) {
    return switch (kind) {
      case InputEncoder.BOOTED -> new Event.Booted();
      case InputEncoder.TICKED -> new Event.Ticked();
      case InputEncoder.HAND_OVER -> new Event.HandOver(small());
      case InputEncoder.LINK_UP -> new Event.Link(small(), true);
      case InputEncoder.LINK_DOWN -> new Event.Link(small(), false);
      case InputEncoder.ASKED ->
          new Event.Asked(Value.of(block.getLong(), block.getLong(), valueBytes()));
      case InputEncoder.PROPOSED ->
          new Event.Proposed(Value.of(block.getLong(), block.getLong(), valueBytes()));
      case InputEncoder.CHANGE_PROPOSED ->
          new Event.Proposed(Value.change(block.getLong(), block.getLong(), valueBytes()));
      default -> throw new IllegalArgumentException("a record of unknown kind " + kind);
    };
  }

  private byte[] valueBytes() {
    return bytes(InputEncoder.VALUE_BYTES_MAX);
  }

  private long time() {
    long zigzag = varint();
    long difference = zigzag >>> 1 ^ -(zigzag & 1);
    lastNs = first ? difference : lastNs + difference;
    first = false;
    return lastNs;
  }

  private byte[] bytes(int max) {
    long length = count();
    if (length > Math.min(max, block.remaining())) {
      throw new IllegalArgumentException("invalid length " + length);
    }
    byte[] bytes = new byte[(int) length];
    block.get(bytes);
    return bytes;
  }

  private int small() {
    long word = count();
    if (word > Integer.MAX_VALUE) {
      throw new IllegalArgumentException("a number out of range: " + word);
    }
    return (int) word;
  }

  private long count() {
    long word = varint();
    if (word < 0) {
      throw new IllegalArgumentException("a number out of range: " + Long.toUnsignedString(word));
    }
    return word;
  }

  private long varint() {
    long word = 0;
    for (int shift = 0; shift < 64; shift += 7) {
      int next = block.get();
      word |= (long) (next & 0x7F) << shift;
      if (next >= 0) {
        return word;
      }
    }
    throw new IllegalArgumentException("a number is not terminated");
  }
}
