package io.quorate.ovs.xdp;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.quorate.ovs.port.Bpf;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/** The reading end of a BPF ring buffer; see the kernel's bpf/ringbuf.rst. For one thread. */
final class RingBuffer {

  private static final VarHandle POSITION = JAVA_LONG.varHandle();
  private static final VarHandle LENGTH = JAVA_INT.varHandle();
  private static final int HEADER_BYTES = 8;

  private final int descriptor;
  private final int bytes;
  private final MemorySegment consumer;
  private final MemorySegment producer;

  /** Mapped twice in a row, so that no record wraps. */
  private final MemorySegment records;

  private long position;

  /** {@code bytes} is a power of two, and at least a page. */
  RingBuffer(Bpf bpf, int bytes) {
    int page = Bpf.pageBytes();
    this.bytes = bytes;
    this.descriptor = bpf.createRingBuffer(bytes);
    this.consumer = bpf.share(descriptor, page);
    this.producer = bpf.shareReadOnly(descriptor, page, page + 2 * bytes);
    this.records = producer.asSlice(page);
  }

  /** For poll(2) it is readable while records wait. */
  int descriptor() {
    return descriptor;
  }

  long waitingBytes() {
    return (long) POSITION.getAcquire(producer, 0L) - position;
  }

  /** Takes the oldest record; null if there is none, or it is still being written. */
  byte @Nullable [] next() {
    long at = position & (bytes - 1);
    int length = waitingBytes() == 0 ? -1 : (int) LENGTH.getAcquire(records, at);
    if (length < 0) {
      return null;
    }
    byte[] record = new byte[length];
    MemorySegment.copy(records, JAVA_BYTE, at + HEADER_BYTES, record, 0, length);
    position += HEADER_BYTES * (1L + Math.ceilDiv(length, HEADER_BYTES));
    POSITION.setRelease(consumer, 0L, position);
    return record;
  }
}
