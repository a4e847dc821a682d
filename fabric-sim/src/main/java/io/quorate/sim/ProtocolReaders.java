package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import java.util.List;

/**
 * Sends reads to every member of a user's protocol. They come from beside the member, so they reach
 * a leader that is cut off too.
 */
public final class ProtocolReaders {
  private static final long PAUSE_LEAST_NS = 10_000_000;
  private static final int PAUSE_SCALES = 3;

  private final Simulator simulator;
  private final SeededRandom random;
  private final List<SimulatedInstance> members;
  private final long pauseMostNs;
  private long asked;
  private long answered;

  /** The first read after healing. */
  private long firstDue = Long.MAX_VALUE;

  private boolean isDone;

  ProtocolReaders(Simulator simulator, SeededRandom random, List<SimulatedInstance> members) {
    this.simulator = simulator;
    this.random = random;
    this.members = members;
    this.pauseMostNs = PAUSE_LEAST_NS << random.nextInt(PAUSE_SCALES);
  }

  void start() {
    for (SimulatedInstance member : members) {
      member.reportReadsTo(this);
      askSoon(member);
    }
  }

  private void askSoon(SimulatedInstance member) {
    if (!isDone) {
      simulator.after(
          1 + random.nextLong(pauseMostNs),
          () -> {
            ask(member);
            askSoon(member);
          });
    }
  }

  private void ask(SimulatedInstance member) {
    if (member.isRunning() && !isDone) {
      member.read(asked++);
    }
  }

  /** A leader that has just won may not know yet what is decided. */
  void leads(SimulatedInstance member) {
    simulator.after(0, () -> ask(member));
  }

  void answered(long read) {
    answered++;
    isDone |= read >= firstDue;
  }

  /** All faults are healed: reads go on until a new one is answered. */
  public void drain() {
    firstDue = asked;
  }

  public boolean isDone() {
    return isDone;
  }

  public long answeredCount() {
    return answered;
  }
}
