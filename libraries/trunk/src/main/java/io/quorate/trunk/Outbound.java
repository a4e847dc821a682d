package io.quorate.trunk;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameType;
import io.quorate.trunk.wire.FrameWriter;
import io.quorate.trunk.wire.Heartbeat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The sending half of a session: moves frames from the queue to the socket. Runs on the event loop.
 *
 * <p>Only one round of frames is in the channel at a time. While the socket is full, messages
 * therefore stay in the queue, where they form larger batches and do not delay heartbeats.
 */
final class Outbound {

  // A round is bounded, so that one busy peer does not keep the event loop from the others.
  private static final int ROUND_FRAMES = 64;
  private static final int ROUND_BYTES = 256 << 10;

  private final TrunkContext trunk;
  private final Channel channel;
  private final int peer;
  private final PeerCounters counters;
  private final Inbound inbound;
  private final SendQueue queue;
  private final FrameWriter writer = new FrameWriter();
  private PeerOptions options;
  private ChannelFuture lastHeartbeat;
  private long messages;
  private boolean writing;
  private boolean roundScheduled;
  private boolean closed;
  private @Nullable Runnable whenWritten;

  Outbound(
      TrunkContext trunk,
      Channel channel,
      int peer,
      PeerOptions options,
      PeerCounters counters,
      Inbound inbound) {
    this.trunk = trunk;
    this.channel = channel;
    this.peer = peer;
    this.options = options;
    this.counters = counters;
    this.inbound = inbound;
    lastHeartbeat = channel.newSucceededFuture();
    queue =
        new SendQueue(trunk.config().limits(), options, () -> trunk.threads().execute(this::flush));
  }

  SendQueue queue() {
    return queue;
  }

  long messages() {
    return messages;
  }

  void setOptions(PeerOptions options) {
    this.options = options;
    queue.setOptions(options);
  }

  /** Writes what is waiting now, until the socket is full. */
  void flushAll() {
    for (long left = queue.queuedBytes(); left > 0 && !writing && !closed; ) {
      long before = counters.sent.plainBytes();
      flush();
      left -= counters.sent.plainBytes() - before;
    }
  }

  /** Writes one round, unless the previous one still waits for the socket. */
  private void flush() {
    if (writing || closed) {
      return;
    }
    try {
      writeRound(queue.poll(ROUND_FRAMES, ROUND_BYTES));
    } catch (RuntimeException | OutOfMemoryError e) {
      // Otherwise heartbeats would keep a connection alive that no longer sends.
      fail(e);
    }
  }

  private void writeRound(List<SendQueue.Entry> frames) {
    if (frames.isEmpty()) {
      proceed();
      return;
    }
    writing = true;
    ChannelFuture last = channel.newSucceededFuture();
    long bytes = 0;
    for (SendQueue.Entry frame : frames) {
      last = write(frame);
      bytes += frame.bytes();
    }
    long roundBytes = bytes;
    var _ = last.addListener(result -> written(roundBytes, result.cause()));
    channel.flush();
  }

  private ChannelFuture write(SendQueue.Entry frame) {
    ByteBuf buffer = frame.buffer();
    writer.finish(
        buffer, header(FrameType.DATA), frame.options().compress(), frame.options().checksum());
    messages += frame.messages();
    counters.sent =
        counters.sent.plusFrame(frame.messages(), frame.bytes(), buffer.readableBytes());
    return frame.options().batch() ? channel.write(buffer) : channel.writeAndFlush(buffer);
  }

  private void written(long bytes, @Nullable Throwable failure) {
    if (failure != null) {
      fail(failure);
      return;
    }
    writing = false;
    if (queue.release(bytes)) {
      trunk.threads().execute(this::announceWritable);
    }
    proceed();
  }

  private void proceed() {
    if (queue.hasMore()) {
      scheduleRound();
    } else if (whenWritten != null) {
      closed = true;
      whenWritten.run();
    }
  }

  private void scheduleRound() {
    if (!roundScheduled) {
      roundScheduled = true;
      // Netty runs a scheduled task after it has polled the sockets, a plain one before.
      var _ = channel.eventLoop().schedule(this::nextRound, 0, TimeUnit.NANOSECONDS);
    }
  }

  private void nextRound() {
    roundScheduled = false;
    flush();
  }

  /** Ends the connection in a later task, so that no listener runs inside {@link Trunk#flush}. */
  private void fail(Throwable failure) {
    closed = true;
    trunk
        .threads()
        .execute(() -> {
          if (channel.isOpen()) {
            channel.pipeline().fireExceptionCaught(failure);
          }
        });
  }

  private void announceWritable() {
    if (!closed) {
      trunk.notifyListener(listener -> listener.writable(peer));
    }
  }

  void writeHeartbeat(Heartbeat heartbeat) {
    if (!closed && lastHeartbeat.isDone()) {
      lastHeartbeat =
          channel.writeAndFlush(writer.encode(header(FrameType.HEARTBEAT), heartbeat.encode()));
    }
  }

  private FrameHeader header(FrameType type) {
    return trunk.header(
        type, peer, options.sequence() ? messages : FrameHeader.UNNUMBERED, inbound.messages());
  }

  void finish(Runnable whenWritten) {
    this.whenWritten = whenWritten;
    queue.close();
    flush();
  }

  void close() {
    closed = true;
    counters.dropped.addAndGet(queue.discard());
  }
}
