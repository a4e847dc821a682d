package io.quorate.sim.nodes;

import io.quorate.node.spi.EventLoop;
import io.quorate.sim.Simulator;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * The event loop of a simulated process, which can be paused, and its clock, which can be wrong.
 */
public final class SimulatedLoop implements EventLoop {

  private final Simulator simulator;

  /** Tasks that are due. They stay here only during a pause. */
  private final Queue<Runnable> due = new ArrayDeque<>();

  private boolean paused;
  private boolean closed;
  private Runnable onClose = () -> {};
  private double rate = 1;

  /** The true time at which the rate was last set, and what the clock showed then. */
  private long setAtNs;

  private long shownNs;

  public SimulatedLoop(Simulator simulator) {
    this.simulator = simulator;
  }

  /** A paused loop runs nothing, and its clock goes on. */
  public void setPaused(boolean on) {
    if (paused && !on) {
      simulator.after(0, this::runDue);
    }
    paused = on;
  }

  boolean isPaused() {
    return paused;
  }

  /** Sets the clock's speed, where 1 is right. Timers that are already set keep their time. */
  public void setClockRate(double factor) {
    shownNs = nanoTime();
    setAtNs = simulator.nowNs();
    rate = factor;
  }

  public void advanceClock(long jumpNs) {
    shownNs += jumpNs;
  }

  @Override
  public void execute(Runnable task) {
    after(0, task);
  }

  @Override
  public void schedule(Runnable task, long delayNs) {
    after((long) Math.ceil(delayNs / rate), task);
  }

  /** As {@link #schedule}, in true time. */
  public void after(long delayNs, Runnable task) {
    simulator.after(delayNs, () -> runWhenAble(task));
  }

  /** Runs the task within this call, or after a pause. Only the simulator's events call it. */
  void runWhenAble(Runnable task) {
    if (!closed) {
      due.add(task);
      runDue();
    }
  }

  private void runDue() {
    while (!paused && !due.isEmpty()) {
      due.remove().run();
    }
  }

  @Override
  public long nanoTime() {
    return shownNs + (long) ((simulator.nowNs() - setAtNs) * rate);
  }

  /** A simulation has one thread, so whoever waits stops the loop. */
  @Override
  public boolean inEventLoop() {
    return true;
  }

  void onClose(Runnable action) {
    onClose = action;
  }

  /** Ends the process: its tasks are dropped, and its connections are reset. */
  public void close() {
    closed = true;
    due.clear();
    onClose.run();
  }
}
