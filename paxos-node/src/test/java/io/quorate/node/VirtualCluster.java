package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.node.log.MemoryDisk;
import io.quorate.node.sim.SimulatedEnvironment;
import io.quorate.node.sim.SimulatedNetwork;
import io.quorate.node.sim.SimulatedTransport;
import io.quorate.node.sim.VirtualTime;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.trunk.config.Address;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Scripts the members of one group in the simulated environment. */
final class VirtualCluster {

  /** Decides which frames the network loses. */
  @FunctionalInterface
  interface Loss {
    boolean drops(int from, int to, NodeFrame frame);
  }

  static final String GROUP = "stock";
  static final long HOP_NS = SimulatedNetwork.HOP_NS;
  static final long SYNC_NS = 1_000_000;

  private static final Duration PATIENCE = Duration.ofSeconds(200);

  List<Integer> founders = List.of(1, 2, 3);

  /** The nodes that a starting node's file lists beside the founders. */
  List<Integer> otherPeers = List.of();

  UnaryOperator<NodeConfig> settings = UnaryOperator.identity();
  Supplier<StateMachine> machines = Journal::new;
  Loss loss = (_, _, _) -> false;
  long backgroundNs = 1_000_000;
  long syncs;
  SplittableRandom random = new SplittableRandom(1);

  /**
   * Frames, syncs and background tasks take up to this much longer, so frames overtake each other.
   */
  long jitterNs;

  private final VirtualTime time = new VirtualTime();
  private final SimulatedNetwork network = new SimulatedNetwork(time, this::carry);
  private final Map<Integer, Node> nodes = new TreeMap<>();
  private final Map<Integer, Group> groups = new TreeMap<>();
  private final Map<Integer, MemoryDisk> disks = new TreeMap<>();

  static String address(int id) {
    return SimulatedNetwork.address(id);
  }

  /** Starts the founders, and makes node 1 their leader. */
  void found() {
    founders.forEach(this::start);
    get(group(1).transferLeadership(1));
    run(Duration.ofMillis(500));
  }

  Group start(int id) {
    open(id, address(id));
    return join(id);
  }

  Group join(int id) {
    groups.put(id, get(node(id).joinAsync(GROUP, machines.get(), founders)));
    return group(id);
  }

  Node open(int id, String address) {
    List<Integer> peers = Stream.concat(founders.stream(), otherPeers.stream()).distinct().toList();
    NodeConfig config = settings.apply(SimulatedNetwork.config(id, peers));
    SimulatedTransport transport = network.attach(config, Address.parse(address));
    nodes.put(
        id,
        Node.open(
            config,
            new SimulatedEnvironment(transport, disk(id), random, () -> backgroundNs + jitter())));
    return node(id);
  }

  Node node(int id) {
    return Objects.requireNonNull(nodes.get(id));
  }

  Group group(int id) {
    return Objects.requireNonNull(groups.get(id));
  }

  MemoryDisk disk(int id) {
    return disks.computeIfAbsent(
        id,
        _ ->
            new MemoryDisk(
                done -> {
                  syncs++;
                  time.after(SYNC_NS + jitter(), done);
                }));
  }

  /** The addresses at which a node looks for its peers. */
  Map<Integer, Address> peersOf(int id) {
    return network.transport(id).peers();
  }

  void crash(int id) {
    network.transport(id).close();
    disk(id).crash(random);
  }

  void wipe(int id) {
    crash(id);
    disks.remove(id);
  }

  void inject(int from, int to, byte[] frame) {
    network.transport(to).receive(from, frame);
  }

  private void carry(int from, int to, byte[] frame, Runnable arrival) {
    if (!loss.drops(from, to, FrameCodec.decode(frame, Formats.NEWEST).frame())) {
      time.after(jitter(), arrival);
    }
  }

  CompletableFuture<byte[]> submit(int id, String command) {
    return group(id).propose(Journal.bytes(command));
  }

  String propose(int id, String command) {
    return Journal.text(get(submit(id, command)));
  }

  String read(int id) {
    return Journal.text(get(group(id).read(new byte[0])));
  }

  String readLocal(int id) {
    return Journal.text(get(group(id).readLocal(new byte[0])));
  }

  <T> T get(CompletableFuture<T> future) {
    runUntil(future::isDone);
    return future.join();
  }

  <E extends Throwable> E failure(Class<E> type, CompletableFuture<?> future) {
    runUntil(future::isDone);
    assertThat(future.exceptionNow()).isInstanceOf(type);
    return type.cast(future.exceptionNow());
  }

  RefusedException refusal(RefusedException.Reason reason, CompletableFuture<?> future) {
    RefusedException refusal = failure(RefusedException.class, future);
    assertThat(refusal.reason()).as(refusal.getMessage()).isEqualTo(reason);
    return refusal;
  }

  /** Returns the virtual time that it took. */
  Duration runUntil(BooleanSupplier condition) {
    long startNs = time.nowNs();
    if (!time.runUntil(condition, PATIENCE.toNanos())) {
      throw new AssertionError("stuck: " + groups.values().stream().map(Group::status).toList());
    }
    return Duration.ofNanos(time.nowNs() - startNs);
  }

  /** The virtual time until a request has succeeded. */
  Duration time(CompletableFuture<?> future) {
    Duration taken = runUntil(future::isDone);
    future.join();
    return taken;
  }

  void run(Duration length) {
    AtomicBoolean over = new AtomicBoolean();
    time.after(length.toNanos(), () -> over.set(true));
    runUntil(over::get);
  }

  private long jitter() {
    return random.nextLong(jitterNs + 1);
  }
}
