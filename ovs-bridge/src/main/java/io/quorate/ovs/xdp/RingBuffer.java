package io.quorate.ovs.xdp;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.quorate.ovs.port.Bpf;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;

/** A BPF ring buffer whose records only wake a thread; see the kernel's bpf/ringbuf.rst. */
final class RingBuffer {

  private static final VarHandle POSITION = JAVA_LONG.varHandle();

  private final int descriptor;
  private final MemorySegment consumer;
  private final MemorySegment producer;

  /** {@code bytes} is a power of two, and at least a page. */
  RingBuffer(Bpf bpf, int bytes) {
    int page = Bpf.pageBytes();
    this.descriptor = bpf.createRingBuffer(bytes);
    this.consumer = bpf.share(descriptor, page);
    this.producer = bpf.shareReadOnly(descriptor, page, page);
  }

  /** For poll(2) it is readable while records wait. */
  int descriptor() {
    return descriptor;
  }

  void skipAll() {
    POSITION.setRelease(consumer, 0L, (long) POSITION.getAcquire(producer, 0L));
  }
}
