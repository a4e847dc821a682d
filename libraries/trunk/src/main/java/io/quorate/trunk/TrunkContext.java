package io.quorate.trunk;

import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameType;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** What all parts of one trunk share. */
record TrunkContext(
    TrunkConfig config,
    TrunkThreads threads,
    Handshake handshake,
    Endpoints endpoints,
    RefusalLog refusals,
    PeerListener listener,
    InstantSource clock) {

  private static final int PROCESS_ID = (int) ProcessHandle.current().pid();

  long nowMicros() {
    Instant now = clock.instant();
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1_000;
  }

  /** The header of a frame that this trunk sends now. */
  FrameHeader header(FrameType type, int peer, long sequence, long acknowledged) {
    return new FrameHeader(
        type, config.id(), peer, PROCESS_ID, nowMicros(), sequence, acknowledged);
  }

  void notifyListener(Consumer<PeerListener> event) {
    try {
      event.accept(listener);
    } catch (Throwable e) {
      refusals.callbackFailed(e);
    }
  }
}
