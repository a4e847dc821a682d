package io.quorate.trunk;

import io.netty.channel.Channel;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.config.TrunkLimits;
import io.quorate.trunk.wire.FrameException;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.Heartbeat;
import io.quorate.trunk.wire.TrunkFrame;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The exchange on a connection after the handshake: messages in both directions, and heartbeats.
 * Runs on the event loop, except for {@link #send} and the accessors.
 */
final class Session {

  private static final int HEARTBEATS_PER_TIMEOUT = 10;

  private final TrunkContext trunk;
  private final Greeting greeting;
  private final PeerCounters counters;
  private final Inbound inbound;
  private final Outbound outbound;
  private final ClockFilter clock = new ClockFilter();
  private final long deadAfterMillis;
  private final int messageBytesMax;
  private long silentMillis;
  private long originMicros;
  private long receiveMicros;
  private long acknowledged;
  private long refusedByPeer;
  private boolean finishing;

  Session(
      TrunkContext trunk,
      Channel channel,
      Greeting greeting,
      PeerOptions options,
      PeerCounters counters) {
    this.trunk = trunk;
    this.greeting = greeting;
    this.counters = counters;
    inbound = new Inbound(trunk, greeting, options, counters);
    outbound = new Outbound(trunk, channel, greeting.peer(), options, counters, inbound);
    deadAfterMillis = trunk.config().limits().deadAfter().toMillis();
    messageBytesMax =
        Math.min(trunk.config().limits().messageBytes(), greeting.hello().messageBytes());
    originMicros = greeting.header().timeMicros();
    receiveMicros = trunk.nowMicros();
  }

  Greeting greeting() {
    return greeting;
  }

  SendQueue queue() {
    return outbound.queue();
  }

  @Nullable ClockSample clock() {
    return clock.best();
  }

  SendResult send(TrunkEnvelope envelope, ByteBuffer payload) {
    return payload.remaining() > messageBytesMax
        ? SendResult.TOO_LARGE
        : queue().offer(envelope, payload);
  }

  void setOptions(PeerOptions options) {
    inbound.setOptions(options);
    outbound.setOptions(options);
  }

  /** The time between heartbeats, which suits the less patient end. */
  long tickMillis() {
    return Math.clamp(
            greeting.hello().deadAfterMillis(),
            TrunkLimits.DEAD_AFTER_MIN.toMillis(),
            deadAfterMillis)
        / HEARTBEATS_PER_TIMEOUT;
  }

  /**
   * Sends a heartbeat; false if the peer has been silent too long. Silence is counted in ticks, so
   * a pause of this process counts as one tick and does not condemn the peer.
   */
  boolean tick() {
    outbound.writeHeartbeat(new Heartbeat(originMicros, receiveMicros, inbound.refused()));
    silentMillis += tickMillis();
    return silentMillis < deadAfterMillis;
  }

  /** Any bytes are a sign of life, also those in the middle of a long frame. */
  void heard() {
    silentMillis = 0;
  }

  void receive(TrunkFrame frame) {
    if (finishing) {
      return;
    }
    FrameHeader header = frame.header();
    inbound.check(header);
    if (header.acknowledged() > outbound.messages()) {
      throw new RefusalException(
          Refusal.OUT_OF_SEQUENCE, "more messages were acknowledged than sent");
    }
    if (header.acknowledged() > acknowledged) {
      counters.acknowledged.addAndGet(header.acknowledged() - acknowledged);
      acknowledged = header.acknowledged();
    }
    switch (header.type()) {
      case DATA -> inbound.deliver(frame);
      case HEARTBEAT -> receiveHeartbeat(header, Heartbeat.decode(frame.body()));
      case HELLO, GOODBYE, REFUSAL, INQUIRY, ANSWER ->
          throw FrameException.malformed("unexpected " + header.type());
    }
  }

  private void receiveHeartbeat(FrameHeader header, Heartbeat heartbeat) {
    originMicros = header.timeMicros();
    receiveMicros = trunk.nowMicros();
    clock.add(heartbeat, originMicros, receiveMicros);
    counters.refused.addAndGet(heartbeat.refused() - refusedByPeer);
    refusedByPeer = heartbeat.refused();
  }

  void flush() {
    outbound.flushAll();
  }

  /** Stops accepting and delivering messages, and runs an action once the queue is written. */
  void finish(Runnable whenWritten) {
    finishing = true;
    outbound.finish(whenWritten);
  }

  void close() {
    outbound.close();
  }
}
