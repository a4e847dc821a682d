package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricBuilder;
import io.quorate.node.log.MemoryDisk;
import io.quorate.node.peers.NodeFrame;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.sim.HostNode;
import io.quorate.sim.Simulator;
import io.quorate.sim.nodes.NodeNetwork;
import io.quorate.sim.nodes.SimulatedEnvironment;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.trunk.config.Address;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Scripts the members of one group on the hosts of a simulated switch. Loss and jitter act on whole
 * frames, above the connections, because a node may not rely on a transport that hides them.
 */
final class VirtualCluster {

  /** Decides which frames the network loses. */
  @FunctionalInterface
  interface Loss {
    boolean drops(int from, int to, NodeFrame frame);
  }

  static final String GROUP = "stock";

  /** From one host to another. */
  static final long HOP_NS = 100_000;

  static final long SYNC_NS = 1_000_000;

  private static final Duration PATIENCE = Duration.ofSeconds(200);
  private static final Fabric FABRIC = star(24);

  List<Integer> founders = List.of(1, 2, 3);

  /** The nodes that a starting node's file lists beside the founders. */
  List<Integer> otherPeers = List.of();

  /** Where a starting node listens, and where its file says that its peers do. */
  IntFunction<String> addresses = VirtualCluster::address;

  UnaryOperator<NodeConfig> settings = UnaryOperator.identity();
  Supplier<StateMachine> machines = Journal::new;
  IntFunction<StateMachine> machinesOf = _ -> machines.get();
  Loss loss = (_, _, _) -> false;

  /** The rate of the link from one node to another; 0 for any. */
  ToLongBiFunction<Integer, Integer> bitsPerSecond = (_, _) -> 0;

  long backgroundNs = 1_000_000;
  long syncs;
  SplittableRandom random = new SplittableRandom(1);

  /**
   * Frames, syncs and background tasks take up to this much longer, so frames overtake each other.
   */
  long jitterNs;

  /** For each hung disk, the syncs that wait. */
  private final Map<Integer, List<Runnable>> hung = new TreeMap<>();

  private final Simulator simulator;
  private final NodeNetwork network;
  private final Iterator<HostNode> unusedHosts;
  private final Map<String, HostNode> hostsByAddress = new TreeMap<>();
  private final Map<Integer, UnreliableTransport> transports = new TreeMap<>();
  private final Map<Integer, Node> nodes = new TreeMap<>();
  private final Map<Integer, Group> groups = new TreeMap<>();
  private final Map<Integer, MemoryDisk> disks = new TreeMap<>();

  VirtualCluster() {
    simulator = new Simulator();
    network = new NodeNetwork(simulator, new SeededRandom(1), FABRIC);
    unusedHosts = network.fabric().hosts().values().iterator();
    network.fabric().powerOn();
  }

  /** Another cluster on the same network, with the same ids and other addresses. */
  VirtualCluster(VirtualCluster neighbour) {
    simulator = neighbour.simulator;
    network = neighbour.network;
    unusedHosts = neighbour.unusedHosts;
    random = new SplittableRandom(-1);
    addresses = id -> "other-" + address(id);
  }

  private static Fabric star(int hosts) {
    FabricBuilder star = Fabric.builder("star").switches("S");
    for (int number = 1; number <= hosts; number++) {
      star.host(
          "S", "h" + number, host -> host.latency(Duration.ofNanos(HOP_NS / 2)).bitsPerSecond(0));
    }
    return star.build();
  }

  static String address(int id) {
    return "n" + id + ".example:7400";
  }

  /** Starts the founders, and makes node 1 their leader. */
  void found() {
    founders.forEach(this::start);
    get(group(1).transferLeadership(1));
    run(Duration.ofMillis(500));
  }

  Group start(int id) {
    open(id, addresses.apply(id));
    return join(id);
  }

  Group join(int id) {
    groups.put(id, get(node(id).joinAsync(GROUP, machinesOf.apply(id), founders)));
    return group(id);
  }

  Node open(int id, String address) {
    List<Integer> peers = Stream.concat(founders.stream(), otherPeers.stream()).distinct().toList();
    NodeConfig config = settings.apply(NodeNetwork.config(id, peers, addresses));
    HostNode host = hostsByAddress.computeIfAbsent(address, _ -> unusedHosts.next());
    SimulatedLoop loop = new SimulatedLoop(simulator);
    UnreliableTransport transport =
        new UnreliableTransport(
            network.attach(host, Address.parse(address), config, loop),
            loop,
            (to, frame) -> loss.drops(id, to, frame),
            this::jitter);
    transport.connections.limitIncoming(from -> bitsPerSecond.applyAsLong(from, id));
    transports.put(id, transport);
    nodes.put(
        id,
        Node.open(
            config,
            new SimulatedEnvironment(
                loop, transport, disk(id), random, () -> backgroundNs + jitter())));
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
            new MemoryDisk(done -> {
              syncs++;
              simulator.after(SYNC_NS + jitter(), () -> finishSync(id, done));
            }));
  }

  private void finishSync(int id, Runnable done) {
    List<Runnable> waiting = hung.get(id);
    if (waiting == null) {
      done.run();
    } else {
      waiting.add(done);
    }
  }

  void hangDisk(int id) {
    hung.putIfAbsent(id, new ArrayList<>());
  }

  void resumeDisks() {
    hung.values().forEach(waiting -> waiting.forEach(done -> simulator.after(SYNC_NS, done)));
    hung.clear();
  }

  /** The addresses at which a node looks for its peers. */
  Map<Integer, Address> peersOf(int id) {
    return transport(id).connections.peers();
  }

  /** The bytes of all frames that have reached a node since its start. */
  long receivedBytes(int id) {
    return transport(id).receivedBytes;
  }

  boolean isConnected(int id, int peer) {
    return transport(id).connections.isWritable(peer);
  }

  void crash(int id) {
    transport(id).loop.close();
    disk(id).crash(random);
  }

  void wipe(int id) {
    crash(id);
    disks.remove(id);
  }

  /** Restarts a node from another disk. */
  void restartWith(int id, MemoryDisk disk) {
    crash(id);
    disks.put(id, disk);
    start(id);
  }

  SimulatedLoop loop(int id) {
    return transport(id).loop;
  }

  long nowNs() {
    return simulator.nowNs();
  }

  void inject(int from, int to, byte[] frame) {
    transport(to).received(from, frame);
  }

  UnreliableTransport transport(int id) {
    return Objects.requireNonNull(transports.get(id));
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
    long startNs = simulator.nowNs();
    if (!simulator.runUntil(condition, startNs + PATIENCE.toNanos())) {
      throw new AssertionError("stuck: " + groups.values().stream().map(Group::status).toList());
    }
    return Duration.ofNanos(simulator.nowNs() - startNs);
  }

  /** The virtual time until a request has succeeded. */
  Duration time(CompletableFuture<?> future) {
    Duration taken = runUntil(future::isDone);
    future.join();
    return taken;
  }

  void run(Duration length) {
    AtomicBoolean over = new AtomicBoolean();
    simulator.after(length.toNanos(), () -> over.set(true));
    runUntil(over::get);
  }

  private long jitter() {
    return random.nextLong(jitterNs + 1);
  }
}
