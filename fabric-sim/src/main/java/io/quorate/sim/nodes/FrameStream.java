package io.quorate.sim.nodes;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One end of an open connection. It delivers frames once and in order over packets that may be
 * lost, repeated or reordered, by the means of TCP (RFC 9293 and 5681): cumulative and delayed
 * acknowledgments, a retransmission timeout that backs off, and slow start after it.
 */
final class FrameStream {

  /** Puts a packet on the network. */
  interface Wire {
    void send(int flags, int sequence, int acknowledged, byte[] data);
  }

  private static final int WINDOW_PACKETS_MAX = 64;

  /** An acknowledgment may be delayed by one tick, and the first tick may come at once. */
  private static final int TIMEOUT_TICKS_MIN = 3;

  private static final int TIMEOUT_TICKS_MAX = 12;
  private static final int KEEPALIVE_TICKS = 5;

  private final Wire wire;
  private final Consumer<byte[]> receiver;
  private final int dataBytesMax;

  /** Frames, each after its length, that are not yet cut into packets. */
  private final Queue<ByteBuffer> queued = new ArrayDeque<>();

  private long queuedBytes;
  private final List<byte[]> unacknowledged = new ArrayList<>();
  private int firstUnacknowledged;

  /** How many of the unacknowledged packets were sent since the last timeout. */
  private int inFlight;

  private int windowPackets = WINDOW_PACKETS_MAX;
  private int timeoutTicks = TIMEOUT_TICKS_MIN;
  private int stalledTicks;
  private int idleTicks;

  /** Packets that have arrived before one that precedes them, by sequence. */
  private final Map<Integer, byte[]> early = new TreeMap<>();

  private int expected;
  private boolean owesAcknowledgment;
  private final ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);

  /** The frame that is arriving; null while its length is. */
  private @Nullable ByteBuffer frame;

  FrameStream(Wire wire, Consumer<byte[]> receiver, int dataBytesMax) {
    this.wire = wire;
    this.receiver = receiver;
    this.dataBytesMax = dataBytesMax;
  }

  long queuedBytes() {
    return queuedBytes;
  }

  /** Queues a copy of a frame for {@link #transmit}. */
  void queue(byte[] bytes, int count) {
    queued.add(
        ByteBuffer.allocate(Integer.BYTES + count).putInt(count).put(bytes, 0, count).flip());
    queuedBytes += Integer.BYTES + count;
  }

  /** Sends as much as the window allows. */
  void transmit() {
    while (inFlight < windowPackets && (inFlight < unacknowledged.size() || queuedBytes > 0)) {
      if (inFlight == unacknowledged.size()) {
        unacknowledged.add(cutPacket());
      }
      int index = inFlight++;
      int flags = inFlight == windowPackets ? StreamPacket.URGENT : 0;
      send(flags, firstUnacknowledged + index, unacknowledged.get(index));
    }
  }

  private byte[] cutPacket() {
    ByteBuffer packet = ByteBuffer.allocate((int) Math.min(queuedBytes, dataBytesMax));
    while (packet.hasRemaining()) {
      move(queued.element(), packet);
      if (!queued.element().hasRemaining()) {
        queued.remove();
      }
    }
    queuedBytes -= packet.capacity();
    return packet.array();
  }

  private static void move(ByteBuffer from, ByteBuffer to) {
    int count = Math.min(from.remaining(), to.remaining());
    to.put(from.slice(from.position(), count));
    from.position(from.position() + count);
  }

  void acknowledge() {
    send(0, 0, StreamPacket.NO_DATA);
  }

  private void send(int flags, int sequence, byte[] data) {
    owesAcknowledgment = false;
    idleTicks = 0;
    wire.send(flags, sequence, expected, data);
  }

  void receive(StreamPacket packet) {
    if (packet.data().length > 0) {
      owesAcknowledgment = true;
      if (packet.sequence() >= expected) {
        early.put(packet.sequence(), packet.data());
      }
      for (byte[] data = early.remove(expected); data != null; data = early.remove(expected)) {
        expected++;
        assemble(ByteBuffer.wrap(data));
      }
    }
    advance(packet.acknowledged() - firstUnacknowledged);
    if (packet.has(StreamPacket.URGENT) || packet.has(StreamPacket.OPEN)) {
      acknowledge();
    }
  }

  private void assemble(ByteBuffer data) {
    while (data.hasRemaining()) {
      move(data, frame == null ? length : frame);
      if (frame == null && !length.hasRemaining()) {
        frame = ByteBuffer.allocate(length.getInt(0));
        length.clear();
      }
      if (frame != null && !frame.hasRemaining()) {
        receiver.accept(frame.array());
        frame = null;
      }
    }
  }

  private void advance(int packets) {
    if (packets > 0) {
      unacknowledged.subList(0, packets).clear();
      firstUnacknowledged += packets;
      inFlight = Math.max(0, inFlight - packets);
      windowPackets = Math.min(WINDOW_PACKETS_MAX, windowPackets + packets);
      timeoutTicks = TIMEOUT_TICKS_MIN;
      stalledTicks = 0;
      transmit();
    }
  }

  void tick() {
    if (!unacknowledged.isEmpty() && ++stalledTicks >= timeoutTicks) {
      stalledTicks = 0;
      timeoutTicks = Math.min(TIMEOUT_TICKS_MAX, 2 * timeoutTicks);
      windowPackets = 1;
      inFlight = 0;
      transmit();
    } else if (owesAcknowledgment || ++idleTicks >= KEEPALIVE_TICKS) {
      acknowledge();
    }
  }
}
