package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.core.ControlLoop;
import io.quorate.sim.nodes.SimulatedLoop;
import java.time.Duration;
import java.util.function.Consumer;

/** A controller's thread in virtual time. */
record ControllerLoop(SimulatedLoop loop, SeededRandom random, Consumer<String> log)
    implements ControlLoop {

  @Override
  public void execute(Runnable task) {
    loop.execute(task);
  }

  @Override
  public void after(Duration delay, Runnable task) {
    loop.schedule(task, delay.toNanos());
  }

  @Override
  public long nowNs() {
    return loop.nanoTime();
  }

  @Override
  public long nowMs() {
    return loop.nanoTime() / RunScope.MS;
  }

  @Override
  public void report(String line) {
    log.accept(line);
  }
}
