package io.quorate.trunk;

import io.netty.buffer.ByteBuf;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkLimits;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameWriter;
import io.quorate.trunk.wire.MessageHeader;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The bounded queue of one connection. Any thread adds messages, and the event loop takes frames.
 *
 * <p>Short messages collect in an array until it is full or the event loop asks for them, so nobody
 * waits for a second message. A long one is copied straight into the buffer that the socket reads.
 */
final class SendQueue {

  /** From this payload on, a second copy costs more than a frame of its own. */
  private static final int OWN_FRAME_BYTES = 16 << 10;

  /** A frame that lacks only its header. It counts as {@code bytes} until it has been written. */
  record Entry(ByteBuf buffer, int messages, int bytes, PeerOptions options) {}

  private final TrunkLimits limits;
  private final Runnable wakeUp;
  private final Queue<Entry> frames = new ArrayDeque<>();
  private final ByteBuffer batch = ByteBuffer.allocate(MessageHeader.BATCH_BYTES_MAX);
  private PeerOptions options;
  private int batchMessages;
  private long queuedBytes;
  private boolean consumerAwake;
  private boolean closed;
  private volatile boolean congested;

  /** Runs {@code wakeUp} for the first message after {@link #hasMore} found the queue empty. */
  SendQueue(TrunkLimits limits, PeerOptions options, Runnable wakeUp) {
    this.limits = limits;
    this.options = options;
    this.wakeUp = wakeUp;
  }

  SendResult offer(TrunkEnvelope envelope, ByteBuffer payload) {
    int length = payload.remaining();
    int size = MessageHeader.size(envelope.processId()) + length;
    synchronized (this) {
      if (closed) {
        return SendResult.PEER_DOWN;
      }
      if (queuedBytes > 0 && queuedBytes + FrameHeader.BYTES + size > limits.queueBytes()) {
        congested = true;
        return SendResult.QUEUE_FULL;
      }
      ByteBuffer target =
          options.batch() && !envelope.alone() && length < OWN_FRAME_BYTES
              ? reserveInBatch(size)
              : reserveFrame(size);
      MessageHeader.write(
          target,
          length,
          envelope.source(),
          envelope.destination(),
          envelope.kind(),
          envelope.processId(),
          envelope.timeMicros());
      target.put(target.position(), payload, payload.position(), length);
      target.position(target.position() + length);
      if (queuedBytes >= limits.highWaterBytes() && !congested) {
        congested = true;
      }
      if (consumerAwake) {
        return SendResult.QUEUED;
      }
      consumerAwake = true;
    }
    wakeUp.run();
    return SendResult.QUEUED;
  }

  private ByteBuffer reserveInBatch(int size) {
    if (size > batch.remaining()) {
      endBatch();
    }
    queuedBytes += batchMessages == 0 ? FrameHeader.BYTES + size : size;
    batchMessages++;
    return batch;
  }

  private ByteBuffer reserveFrame(int size) {
    endBatch();
    ByteBuf frame =
        FrameWriter.allocate(size, options.compress()).writerIndex(FrameHeader.BYTES + size);
    frames.add(new Entry(frame, 1, frame.readableBytes(), options));
    queuedBytes += frame.readableBytes();
    return frame.nioBuffer(FrameHeader.BYTES, size);
  }

  private void endBatch() {
    if (batchMessages > 0) {
      ByteBuf frame = FrameWriter.allocate(batch.position(), options.compress());
      frame.writeBytes(batch.array(), 0, batch.position());
      frames.add(new Entry(frame, batchMessages, frame.readableBytes(), options));
      batch.clear();
      batchMessages = 0;
    }
  }

  /**
   * Takes what is waiting now, up to the limits; the caller must poll again while {@link #hasMore}.
   */
  synchronized List<Entry> poll(int framesMax, int bytesMax) {
    List<Entry> taken = new ArrayList<>();
    for (int bytes = 0; taken.size() < framesMax && bytes < bytesMax; ) {
      if (frames.isEmpty()) {
        endBatch();
      }
      Entry frame = frames.poll();
      if (frame == null) {
        break;
      }
      taken.add(frame);
      bytes += frame.bytes();
    }
    return taken;
  }

  /** Whether messages wait. If none does, the next one runs {@code wakeUp}. */
  synchronized boolean hasMore() {
    consumerAwake = batchMessages > 0 || !frames.isEmpty();
    return consumerAwake;
  }

  /** Frees the room of written frames; true if that ended a congestion. */
  synchronized boolean release(long bytes) {
    queuedBytes -= bytes;
    boolean relieved = congested && queuedBytes <= limits.lowWaterBytes();
    if (relieved) {
      congested = false;
    }
    return relieved;
  }

  /** Refuses further messages; those that wait can still be polled. */
  synchronized void close() {
    closed = true;
  }

  /** Closes the queue and frees what waits; returns the number of those messages. */
  synchronized long discard() {
    closed = true;
    long messages = batchMessages;
    for (Entry frame : frames) {
      messages += frame.messages();
      frame.buffer().release();
    }
    frames.clear();
    batchMessages = 0;
    return messages;
  }

  synchronized void setOptions(PeerOptions options) {
    this.options = options;
  }

  synchronized long queuedBytes() {
    return queuedBytes;
  }

  boolean isCongested() {
    return congested;
  }
}
