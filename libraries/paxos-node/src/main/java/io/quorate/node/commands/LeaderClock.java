package io.quorate.node.commands;

import io.quorate.node.StampedStateMachine;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.spi.EventLoop;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The leader's part in logged time: reads its clock for the log, as {@link LeaderTerm} explains.
 */
final class LeaderClock {

  private final EventLoop loop;
  private final ReplicatedState state;
  private final long session;
  private final boolean isNeeded;
  private long term = LeaderTerm.NONE;
  private long startNs;

  /** Whether a slot has been requested for the start of a term, since this member was elected. */
  private boolean opened;

  LeaderClock(GroupContext group, ReplicatedState state, long session) {
    this.loop = group.node().environment().loop();
    this.state = state;
    this.session = session;
    this.isNeeded = group.machine() instanceof StampedStateMachine stamped && stamped.needsTime();
  }

  /**
   * Starts the clock once this member's term has begun. A new leader fills a slot at once, so that
   * the time until its first command counts.
   */
  void update(boolean isLeader, Consumer<byte[]> propose) {
    if (!isNeeded || !isLeader || state.format() < Formats.THIRD) {
      opened = false;
    } else if (!state.term().isLedBy(session) && !opened) {
      opened = true;
      propose.accept(Batch.encode(new Command.Clock(LeaderTerm.NONE, 0)));
    } else if (state.term().isLedBy(session) && term != state.term().firstSlot()) {
      term = state.term().firstSlot();
      startNs = loop.nanoTime();
    }
  }

  /** Puts a reading in front of a slot's batches, if the clock runs. */
  byte[] stamp(byte[] batches) {
    if (term == LeaderTerm.NONE) {
      return batches;
    }
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(Math.max(0, loop.nanoTime() - startNs));
    byte[] reading = Batch.encode(new Command.Clock(term, elapsedMs));
    return ByteBuffer.allocate(reading.length + batches.length).put(reading).put(batches).array();
  }
}
