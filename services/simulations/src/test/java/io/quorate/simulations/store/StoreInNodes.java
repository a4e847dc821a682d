package io.quorate.simulations.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.random.SeededRandom;
import io.quorate.check.model.Model;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.campaign.NodeScenarios;
import io.quorate.fabric.run.Scenario;
import io.quorate.node.Group;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.sim.nodes.ClusterContext;
import io.quorate.sim.nodes.NodeProgram;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.store.machine.StoreMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** One run of the store's services in simulated nodes, with clients that watch. */
final class StoreInNodes implements NodeProgram {
  private static final long LONGEST_NS = 2_000_000_000;
  private static final List<Integer> FOUNDERS = List.of(3, 3, 3, 1, 3, 3, 3, 5);
  private static final int WATCHING_CLIENTS = 2;

  private final StoreClient requests;
  private final Scenario scenario;
  private final SpecifiedLog log;
  private final SortedMap<Integer, StoreProcess> processes = new TreeMap<>();
  private final List<WatchingClient> watching = new ArrayList<>();

  StoreInNodes(long seed) {
    requests = new StoreClient(Workload.DEFAULT, false, new SeededRandom(seed).split("store"));
    OwnMachine machine =
        new OwnMachine(
            FastClock::new,
            _ -> requests.command().getBytes(UTF_8),
            _ -> requests.get().getBytes(UTF_8),
            null,
            false,
            _ -> {});
    int founders = FOUNDERS.get(Math.floorMod(seed, FOUNDERS.size()));
    scenario = new NodeScenarios(machine, founders, LONGEST_NS).drawn(seed);
    log = new SpecifiedLog(scenario.faults());
  }

  Scenario scenario() {
    return scenario;
  }

  SpecifiedLog log() {
    return log;
  }

  List<WatchingClient> watching() {
    return watching;
  }

  @Override
  public void begin(ClusterContext context) {
    log.begin(context);
    for (int i = 0; i < WATCHING_CLIENTS; i++) {
      WatchingClient client =
          new WatchingClient(context, context.random().split("watching/" + i), log, processes);
      watching.add(client);
      client.reconnect();
    }
  }

  @Override
  public Server start(int id, StateMachine machine, Group group, SimulatedLoop loop) {
    StoreProcess process = new StoreProcess(id, ((FastClock) machine).store, group, loop, log);
    processes.put(id, process);
    return process;
  }

  @Override
  public void applied(byte[] command, Stamp stamp, byte[] result) {
    requests.saw(log.append(command, FastClock.faster(stamp).timeMs(), result));
  }

  @Override
  public Optional<String> unfinished() {
    if (!log.latest().leases().isEmpty()) {
      return Optional.of("a lease that nobody renews did not end");
    }
    return watching.stream().allMatch(WatchingClient::hasAllEvents)
        ? Optional.empty()
        : Optional.of("a watch did not get its last events");
  }

  @Override
  public Model<?> model() {
    return new LogModel(log);
  }

  /**
   * The store's machine, for which logged time is {@link StoreClient#CLOCK_SPEED} times as fast.
   */
  private static final class FastClock implements StreamingStateMachine, StampedStateMachine {
    final StoreMachine store = new StoreMachine();

    static Stamp faster(Stamp stamp) {
      return new Stamp(stamp.slot(), stamp.timeMs() * StoreClient.CLOCK_SPEED);
    }

    @Override
    public byte[] apply(byte[] command, Stamp stamp) {
      return store.apply(command, faster(stamp));
    }

    @Override
    public byte[] query(byte[] question) {
      return store.query(question);
    }

    @Override
    public long digest() {
      return store.digest();
    }

    @Override
    public View freeze() {
      return store.freeze();
    }

    @Override
    public void restore(InputStream in) throws IOException {
      store.restore(in);
    }
  }
}
