package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.engine.GroupHost;
import io.quorate.node.engine.GroupName;
import io.quorate.node.engine.LoopFuture;
import io.quorate.node.engine.NodeEngine;
import io.quorate.node.engine.SystemEnvironment;
import io.quorate.node.membership.Roster;
import io.quorate.node.peers.TrunkTransport;
import io.quorate.node.snapshots.SnapshotOutput;
import io.quorate.node.spi.Environment;
import io.quorate.node.status.NodeMeters;
import io.quorate.node.status.StatusCodec;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.trunk.PeerStats;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One process's part in any number of replicated groups, which share its port, its connections and
 * its write-ahead log. Thread-safe.
 *
 * {@snippet :
 * try (Node node = Node.open(NodeConfig.read(Path.of("a.yaml")))) {
 *   Group stock = node.join("stock", new Inventory());
 *   byte[] result = stock.propose(command).get();
 * }
 * }
 */
public final class Node implements AutoCloseable, MeterBinder {

  private static final Logger LOG = LoggerFactory.getLogger(Node.class);
  private static final long SHUTDOWN_WAIT_MS = 2_000;
  private static final long CLOSE_NS = 4_500_000_000L;

  private final NodeConfig config;
  private final Environment environment;
  private final NodeEngine engine;
  private final NodeMeters meters;
  private final OwnerServer control;
  private boolean closed;

  private Node(NodeConfig config, Environment environment) {
    this.config = config;
    this.environment = environment;
    this.engine = new NodeEngine(config, environment);
    this.meters = new NodeMeters(engine.context());
    this.control = new OwnerServer(config, engine);
  }

  /**
   * Locks and reads the data directory, listens, and starts connecting to the peers. It does not
   * wait for them. If the port or the directory cannot be used, it throws an unchecked exception
   * whose message says why, and leaves nothing open.
   */
  public static Node open(NodeConfig config) {
    SystemEnvironment system = SystemEnvironment.open(config);
    Node node = open(config, system);
    system.answerWith(node.control::describe);
    node.control.start();
    return node;
  }

  /** Opens a node in another environment, such as a simulator. The node closes the environment. */
  public static Node open(NodeConfig config, Environment environment) {
    try {
      Node node = new Node(config, environment);
      node.engine.start();
      return node;
    } catch (Throwable e) {
      environment.close();
      environment.disk().close();
      throw e;
    }
  }

  /**
   * Asks the node at an address what it knows of a group. So a node that was added can find its id
   * before it opens. Blocks for at most some seconds.
   *
   * @param own of which only the TLS settings are used
   * @throws IOException if that node does not answer, or has not joined the group
   */
  public static RunningGroup ask(NodeConfig own, Address address, String group) throws IOException {
    byte[] answer = TrunkTransport.ask(own, address, group.getBytes(UTF_8));
    try {
      return StatusCodec.decode(answer).getFirst();
    } catch (IllegalArgumentException | NoSuchElementException e) {
      throw new IOException("its answer is not that of a node", e);
    }
  }

  /** The connections to other nodes; none in a simulator. */
  public List<PeerStats> peers() {
    return environment instanceof SystemEnvironment system
        ? system.trunkStats().peers()
        : List.of();
  }

  public int id() {
    return config.id();
  }

  /** Where this node listens, with the actual port if port 0 was configured. */
  public Address address() {
    return environment.transport().address();
  }

  /**
   * Starts this node's member of a group, and returns when the machine has the state that is on
   * this node's disk. If the disk does not know the group, the node looks for it among its peers. A
   * new group is created once all {@linkplain NodeConfig#founders founders} have joined it and none
   * of their peers has it, unless {@linkplain NodeConfig#autoCreate auto-create} is off.
   *
   * @param name 1 to 100 ASCII letters, digits, dots, hyphens and underscores
   * @param machine in its initial state; from now on only the node may call it
   * @throws IllegalStateException if the group is already joined, its stored state cannot be
   *     loaded, or the node is closed
   */
  public Group join(String name, StateMachine machine) {
    return join(name, machine, config.founders());
  }

  /** As {@link #join(String, StateMachine)}, for a group with founders of its own. */
  public Group join(String name, StateMachine machine, Collection<Integer> founders) {
    LoopFuture.requireMayBlock(environment.loop());
    try {
      return joinAsync(name, machine, founders).join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IllegalStateException(cause.getMessage(), cause.getCause());
    }
  }

  /** As {@link #join(String, StateMachine, Collection)}, without waiting. */
  public CompletableFuture<Group> joinAsync(
      String name, StateMachine machine, Collection<Integer> founders) {
    GroupContext group =
        new GroupContext(engine.context(), GroupName.of(name), Objects.requireNonNull(machine));
    GroupHost host = new GroupHost(group, Roster.requireFounders(founders));
    return engine
        .join(host)
        .thenApply(_ -> {
          meters.add(host);
          return new Group(engine, host);
        });
  }

  /**
   * Stops this node's member of a group, if it runs, and erases its log and snapshot here. The name
   * can then be joined again. To the other members this is a lost disk, so {@linkplain Group#remove
   * remove} the node first unless the whole group is to end.
   */
  public CompletableFuture<Void> delete(String name) {
    return depart(name, true);
  }

  /**
   * Stops this node's member of a group, if it runs, as {@link #close} stops all, and keeps its log
   * and snapshot. To the other members it is down. Once the future completes, the group can be
   * joined again, with a machine in its initial state; the old {@link Group} refuses all requests.
   */
  public CompletableFuture<Void> leave(String name) {
    return depart(name, false);
  }

  private CompletableFuture<Void> depart(String name, boolean erases) {
    GroupName parsed = GroupName.of(name);
    meters.remove(parsed);
    return engine.depart(parsed, erases);
  }

  /** Registers the meters of this node and of all its groups, until the node is closed. */
  @Override
  public void bindTo(MeterRegistry registry) {
    meters.bindTo(registry);
  }

  /**
   * Does the first half of {@link #close} without waiting: refuses new requests, gives open ones a
   * moment to finish, hands leadership over, and stops all groups.
   */
  public CompletableFuture<Void> shutdown() {
    return engine.shutdown();
  }

  /**
   * Shuts down, and frees threads, port and data directory, within 5 s. Every open request ends. A
   * thread that ignores its interrupt is left behind, and a hung disk keeps the directory locked
   * until it responds.
   *
   * @throws IllegalStateException if called on the node's event loop
   */
  @Override
  public void close() {
    long deadlineNs = System.nanoTime() + CLOSE_NS;
    CompletableFuture<Void> stopped = shutdown();
    boolean interrupted = Thread.interrupted();
    try {
      stopped.get(SHUTDOWN_WAIT_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException _) {
      interrupted = true;
    } catch (ExecutionException | TimeoutException _) {
      LOG.warn(
          "node {} is closing without transferring leadership: its event loop is blocked", id());
      environment.loop().interrupt();
    }
    release(deadlineNs);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void release(long deadlineNs) {
    if (closed) {
      return;
    }
    closed = true;
    engine.abort();
    meters.close();
    control.stop();
    environment.close();
    boolean stopped = shutdown().isDone();
    // The disk may hang, and so may the callbacks of futures.
    Thread files = inNewThread(() -> closeFiles(stopped));
    if (!stopped) {
      endsBy(inNewThread(engine::abandon), deadlineNs);
    }
    if (!endsBy(files, deadlineNs)) {
      LOG.warn(
          "node {} is closed, but {} stays locked until the disk responds", id(), config.data());
    }
  }

  private void closeFiles(boolean loopHasStopped) {
    control.deleteSocket();
    engine.context().openSnapshots.forEach(SnapshotOutput::closeFile);
    if (loopHasStopped) {
      engine.context().log().close();
    } else {
      environment.disk().close(); // The blocked loop still owns the log.
    }
  }

  private Thread inNewThread(Runnable task) {
    return Thread.ofPlatform().name("quorate-node-" + id() + "-close").daemon().start(task);
  }

  /** An interrupt does not shorten the wait, and stays set. */
  private static boolean endsBy(Thread thread, long deadlineNs) {
    try {
      return thread.join(Duration.ofNanos(deadlineNs - System.nanoTime()));
    } catch (InterruptedException _) {
      boolean ended = endsBy(thread, deadlineNs);
      Thread.currentThread().interrupt();
      return ended;
    }
  }
}
