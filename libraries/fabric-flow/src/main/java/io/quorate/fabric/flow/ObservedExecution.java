package io.quorate.fabric.flow;

import io.quorate.fabric.flow.FrameObserver.Fate;
import org.jspecify.annotations.Nullable;

/** Follows an {@link PipelineExecution} for its observer, and finds out why a frame was dropped. */
final class ObservedExecution {
  final FrameObserver observer;
  private final FlowKey key;
  private Fate reason = Fate.TABLE_MISS;
  private int table;

  /** An action has dropped the frame, so later lookups do not change the reason. */
  private boolean decided;

  ObservedExecution(FrameObserver observer, FlowKey key) {
    this.observer = observer;
    this.key = key;
  }

  void lookedUp(int number, @Nullable FlowEntry entry, byte[] frame) {
    if (!decided) {
      table = number;
      reason =
          entry == null
              ? Fate.TABLE_MISS
              : entry.actions.length == 0 ? Fate.DROP_ENTRY : Fate.NO_OUTPUT;
    }
    observer.lookedUp(
        number, entry == null ? null : entry.flow(), match -> matches(match, frame), frame);
  }

  private boolean matches(Match match, byte[] frame) {
    key.readPayload(frame);
    for (int i = 0; i < FlowKey.WORDS; i++) {
      if (((key.words[i] ^ match.values[i]) & match.masks[i]) != 0) {
        return false;
      }
    }
    return true;
  }

  void dropped(Fate why, int number) {
    if (!decided) {
      decided = true;
      reason = why;
      table = number;
    }
  }

  void finish(byte[] frame, int inPort, Outbox outbox, boolean consumed, boolean overLimit) {
    Fate fate = reason;
    if (overLimit) {
      fate = Fate.OVER_LIMIT;
    } else if (outbox.size() > 0) {
      fate = Fate.FORWARDED;
    } else if (!decided && (consumed || outbox.hasPacketIns())) {
      fate = Fate.CONSUMED;
    }
    decided = false;
    observer.finished(
        frame,
        new FrameObserver.Outcome(
            fate, table, inPort, overLimit ? 0 : outbox.size(), outbox.firstPort()));
  }
}
