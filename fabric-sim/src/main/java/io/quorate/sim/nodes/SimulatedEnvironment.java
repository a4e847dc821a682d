package io.quorate.sim.nodes;

import io.quorate.node.log.Disk;
import io.quorate.node.spi.Environment;
import io.quorate.node.spi.Transport;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * One start of a node on a simulated host.
 *
 * @param backgroundNs gives the time until the next background task runs
 */
public record SimulatedEnvironment(
    SimulatedLoop loop,
    Transport transport,
    Disk disk,
    RandomGenerator random,
    LongSupplier backgroundNs)
    implements Environment {

  @Override
  public Executor background() {
    return task -> loop.after(backgroundNs.getAsLong(), task);
  }

  @Override
  public void pause(long delayNs) {}

  @Override
  public Executor listeners() {
    return loop;
  }

  @Override
  public void close() {
    loop.close();
  }
}
