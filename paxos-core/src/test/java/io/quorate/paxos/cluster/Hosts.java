package io.quorate.paxos.cluster;

import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A durable group whose disks a test may replace with anything. Each host counts its starts by its
 * disk alone. Unlike {@link Cluster} it judges only what users see: it throws when two members of
 * the cluster deliver different things in one slot.
 */
public final class Hosts {

  /** The result of a request that nobody answers. */
  public static final String UNANSWERED = "unanswered";

  private record Place(long slot, int index) {}

  private final Setup setup;
  private final Network network;
  private final SplittableRandom random;
  private final Map<Integer, Replica> running = new TreeMap<>();
  private final Map<Integer, List<StoreRecord>> disks = new HashMap<>();
  private final Map<Integer, FallibleMachine> machines = new HashMap<>();

  /**
   * The nodes whose machine has thrown. Their hosts keep stepping them until they are restarted.
   */
  private final BitSet failed = new BitSet();

  private final Map<Place, Effect.Deliver> delivered = new HashMap<>();
  private final Map<Long, String> results = new HashMap<>();
  private Predicate<Packet> isLost = _ -> false;
  private Predicate<Packet> isDelayed = _ -> false;
  private boolean mustAgree = true;
  private long sequence;

  /** Creates the group and starts every node; their first messages are in flight. */
  public Hosts(Setup setup) {
    this.setup = setup;
    this.network = new Network(setup);
    this.random = new SplittableRandom(setup.seed + setup.clusterId);
    for (int node = 1; node <= setup.members; node++) {
      startWith(node, new Recovered(List.of(Bootstrap.newGroup(config(node), setup.clusterId))));
    }
  }

  public ReplicaConfig config(int node) {
    return setup.config(node);
  }

  public Replica replica(int node) {
    return Objects.requireNonNull(running.get(node), "the node is stopped");
  }

  public boolean isRunning(int node) {
    return running.containsKey(node) && !failed.get(node);
  }

  /** For tests that go beyond what the group can survive. */
  public void allowDisagreement() {
    mustAgree = false;
  }

  // ---------------------------------------------------------------- disks, starts and stops

  /** A copy of the node's disk. */
  public Recovered copy(int node) {
    return new Recovered(Objects.requireNonNull(disks.get(node)));
  }

  /** Starts or restarts the node with this on its disk. */
  public void startWith(int node, Recovered disk) {
    disks.put(node, new ArrayList<>(disk.records()));
    int start = disk.incarnation() + 1;
    FallibleMachine machine = new FallibleMachine();
    machines.put(node, machine);
    failed.clear(node);
    running.put(node, new Replica(config(node), start, machine, random.split(), disk));
    step(node, new Event.Booted());
  }

  public void startEmpty(int node) {
    startWith(node, new Recovered(List.of(Bootstrap.existingGroup(config(node)))));
  }

  public void restart(int... nodes) {
    for (int node : nodes) {
      startWith(node, copy(node));
    }
  }

  public void stop(int... nodes) {
    for (int node : nodes) {
      running.remove(node);
    }
  }

  /** Makes the node's machine throw at its next command, if that comes during the action. */
  boolean failDuring(int node, Runnable action) {
    FallibleMachine machine = Objects.requireNonNull(machines.get(node));
    machine.failsNext = true;
    action.run();
    machine.failsNext = false;
    return failed.get(node);
  }

  // ---------------------------------------------------------------- network and time

  /**
   * From now on the network loses the packets that match, as in {@code "ACCEPT 1->*"}, and no
   * others.
   */
  public void lose(String... patterns) {
    lose(anyOf(patterns));
  }

  void lose(Predicate<Packet> which) {
    isLost = which;
  }

  /** From now on the packets that match stay in flight, and no others. */
  public void delay(String... patterns) {
    delay(anyOf(patterns));
  }

  void delay(Predicate<Packet> which) {
    isDelayed = which;
  }

  private static Predicate<Packet> anyOf(String... patterns) {
    List<Which> parsed = List.of(patterns).stream().map(Which::parse).toList();
    return packet -> parsed.stream().anyMatch(each -> each.matches(packet));
  }

  public List<Packet> inFlight() {
    return network.inFlight();
  }

  /** Ticks every running node this often, and delivers packets in between. */
  public void run(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      running.keySet().forEach(node -> step(node, new Event.Ticked()));
      deliver();
    }
  }

  /** Delivers packets until only delayed ones are left; no time passes. */
  public void deliver() {
    List<Packet> delayed = new ArrayList<>();
    while (!inFlight().isEmpty()) {
      Packet packet = inFlight().removeFirst();
      if (isDelayed.test(packet)) {
        delayed.add(packet);
      } else if (isRunning(packet.to()) && !isLost.test(packet)) {
        step(packet.to(), new Event.Received(Network.arriving(packet)));
      }
    }
    inFlight().addAll(delayed);
  }

  private Iterable<Effect> effectsOf(int node, Event event) {
    try {
      Iterable<Effect> effects = replica(node).step(event);
      Violation.unless(!failed.get(node), node, () -> "goes on after its machine has thrown");
      return effects;
    } catch (FallibleMachine.Failure _) {
      failed.set(node);
    } catch (IllegalStateException stopped) {
      if (!failed.get(node)) {
        throw stopped;
      }
    }
    return List.of();
  }

  private void step(int node, Event event) {
    Replica replica = replica(node);
    for (Effect effect : effectsOf(node, event)) {
      switch (effect) {
        case Effect.Store(StoreRecord record) ->
            Objects.requireNonNull(disks.get(node)).add(record);
        case Effect.Send(int to, Message message) -> network.send(to, replica.envelope(message));
        case Effect.Broadcast(Message message) ->
            replica.audience().forEach(to -> network.send(to, replica.envelope(message)));
        case Effect.Answer(long _, Message.Reply(Value result)) ->
            results.put(result.sequence(), new String(result.bytes(), StandardCharsets.UTF_8));
        case Effect.Deliver now when mustAgree && replica.clusterId() == setup.clusterId -> {
          Effect.Deliver first =
              delivered.computeIfAbsent(new Place(now.slot(), now.index()), _ -> now);
          Violation.unless(first.equals(now), node, () -> now + ", but elsewhere " + first);
        }
        default -> {}
      }
    }
  }

  // ---------------------------------------------------------------- clients and operators

  /** The leader with the highest ballot. */
  public Optional<Replica> leader() {
    return running.values().stream()
        .filter(each -> each.isLeader() && isRunning(each.config().self()))
        .max(Comparator.comparing(Replica::promised));
  }

  /** Gives a command to every node that believes it leads, and does not wait. */
  public void submit(String command) {
    submit(Notation.value(7, ++sequence, command));
  }

  private void submit(Value request) {
    running.forEach((node, replica) -> {
      if (replica.isLeader()) {
        step(node, new Event.Proposed(request));
      }
    });
    deliver();
  }

  /** Repeats a command for the time of many elections, and returns its result. */
  public String ask(String command) {
    Value request = Notation.value(7, ++sequence, command);
    for (int tick = 0;
        tick < 20 * setup.timing.electionTicksMax() && !results.containsKey(sequence);
        tick++) {
      run(1);
      submit(request);
    }
    return results.getOrDefault(sequence, UNANSWERED);
  }

  /** Asks for a change for the time of some elections, and returns whether it came into force. */
  public boolean change(UnaryOperator<Configuration> change) {
    Configuration next = change.apply(leader().orElseThrow().newestConfiguration());
    Value request = Value.change(Cluster.OPERATOR, ++sequence, ConfigurationFormat.of(next));
    for (int tick = 0; tick < 5 * setup.timing.electionTicksMax(); tick++) {
      submit(request);
      run(1);
      if (leader()
          .filter(
              each -> each.configuration().equals(next) && next.isAcceptor(each.config().self()))
          .isPresent()) {
        run(3 * setup.timing.heartbeatTicks());
        return true;
      }
    }
    return false;
  }
}
