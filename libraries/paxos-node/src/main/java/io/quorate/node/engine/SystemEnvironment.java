package io.quorate.node.engine;

import io.quorate.node.NodeConfig;
import io.quorate.node.link.PacedTransport;
import io.quorate.node.log.Disk;
import io.quorate.node.log.FileDisk;
import io.quorate.node.peers.TrunkTransport;
import io.quorate.node.spi.Environment;
import io.quorate.node.spi.EventLoop;
import io.quorate.trunk.TrunkStats;
import java.io.InterruptedIOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The real machine: a trunk and its event loop, a data directory, and threads that start on demand.
 */
public final class SystemEnvironment implements Environment {

  private static final int BACKGROUND_THREADS = 4;
  private static final int QUERY_THREADS = Math.max(2, Runtime.getRuntime().availableProcessors());

  private final TrunkTransport transport;
  private final PacedTransport paced;
  private final Disk disk;
  private final WorkerPool background;
  private final WorkerPool queries;
  private final WorkerPool backups;
  private final WorkerPool listeners;
  private final RandomGenerator random = new SplittableRandom(new SecureRandom().nextLong());

  private SystemEnvironment(NodeConfig config, TrunkTransport transport, Disk disk) {
    int id = config.id();
    this.paced =
        new PacedTransport(transport, transport, config.trunk().limits(), config.electionTimeout());
    this.transport = transport;
    this.disk = disk;
    this.background = new WorkerPool("quorate-node-" + id + "-snapshots", BACKGROUND_THREADS);
    this.queries = new WorkerPool("quorate-node-" + id + "-queries", QUERY_THREADS);
    this.backups = new WorkerPool("quorate-node-" + id + "-backups", BACKGROUND_THREADS);
    this.listeners = new WorkerPool("quorate-node-" + id + "-listeners", 1);
  }

  public static SystemEnvironment open(NodeConfig config) {
    return open(config, loop -> FileDisk.open(config.data(), config.id(), loop));
  }

  /** Uses the disk that the function opens for the event loop. */
  public static SystemEnvironment open(NodeConfig config, Function<Executor, Disk> disks) {
    TrunkTransport transport = new TrunkTransport(config);
    try {
      return new SystemEnvironment(config, transport, disks.apply(transport));
    } catch (Throwable e) {
      transport.close();
      throw e;
    }
  }

  public Optional<String> certificateProblem() {
    return transport.certificateProblem();
  }

  /** Sets who answers processes that are no peers. */
  public void answerWith(Function<byte[], CompletableFuture<byte[]>> answers) {
    transport.answerWith(answers);
  }

  public TrunkStats trunkStats() {
    return transport.stats();
  }

  @Override
  public EventLoop loop() {
    return transport;
  }

  @Override
  public PacedTransport transport() {
    return paced;
  }

  @Override
  public Disk disk() {
    return disk;
  }

  @Override
  public Executor background() {
    return background;
  }

  @Override
  public Executor queries() {
    return queries;
  }

  @Override
  public Executor backups() {
    return backups;
  }

  @Override
  public void pause(long delayNs) throws InterruptedIOException {
    try {
      Thread.sleep(Duration.ofNanos(delayNs));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the node is closing");
    }
  }

  @Override
  public Executor listeners() {
    return listeners;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public void close() {
    transport.close();
    queries.abort();
    backups.abort();
    background.abort();
    listeners.finish();
  }
}
