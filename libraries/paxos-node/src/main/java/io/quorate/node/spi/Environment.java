package io.quorate.node.spi;

import io.quorate.node.log.Disk;
import java.io.InterruptedIOException;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/** A node's only source of time, randomness, threads and I/O. It serves one start of one node. */
public interface Environment extends AutoCloseable {

  EventLoop loop();

  Transport transport();

  /** Holds log and snapshots, and reports syncs on the loop. The node closes it. */
  Disk disk();

  /** Runs snapshot I/O, in any order. No task waits for another task or for the loop. */
  Executor background();

  /** Runs queries on frozen views, in any order. */
  default Executor queries() {
    return background();
  }

  /** Writes backups to the user's streams, which may block for any time. */
  default Executor backups() {
    return background();
  }

  /** Delays the calling background task, to limit its rate. A simulator may return at once. */
  void pause(long delayNs) throws InterruptedIOException;

  /** Runs the user's listeners one at a time, in order. */
  Executor listeners();

  /** Seeded differently for each start; used only on the loop. */
  RandomGenerator random();

  /** Stops the loop, the transport and the executors. */
  @Override
  void close();
}
