package io.quorate.fabric.switchprogram;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.paxos.Limits;
import io.quorate.paxos.ReadRules;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Succession;
import io.quorate.paxos.Timing;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Creates the replicas of a service's group. A replica's random numbers depend only on the seed,
 * the service, the switch's name and its number of starts.
 */
public final class ReplicaFactory {

  private static final int SNAPSHOT_BYTES_MAX = 1 << 28;
  private static final int READS_MAX = 1 << 12;

  private final Fabric serviceFabric;
  private final int serviceIndex;
  private final SeededRandom random;
  private final Supplier<StateMachine> machines;
  private final Map<String, Integer> starts = new TreeMap<>();

  /**
   * @param serviceFabric the fabric with this service only
   * @param serviceIndex index of the service in the fabric
   * @param random the fabric's generator; each replica splits its own from it
   */
  public ReplicaFactory(Fabric serviceFabric, int serviceIndex, SeededRandom random) {
    this(serviceFabric, serviceIndex, random, KeyValueMachine::new);
  }

  /**
   * Creates a factory with a custom state machine.
   *
   * @param machines creates each replica's state machine, for state-machine delivery
   */
  public ReplicaFactory(
      Fabric serviceFabric,
      int serviceIndex,
      SeededRandom random,
      Supplier<StateMachine> machines) {
    this.machines = machines;
    this.serviceFabric = serviceFabric;
    this.serviceIndex = serviceIndex;
    this.random = random;
  }

  /**
   * Creates a starting replica. Adding services does not change the first service's random numbers.
   *
   * @param switchName a member of the group
   * @param incarnation the number of starts, including this one
   * @param recovered the records read from its store
   */
  public Replica start(String switchName, int incarnation, Recovered recovered) {
    boolean inSwitch = serviceFabric.service().delivery() == Service.Delivery.STATE_MACHINE;
    String service = serviceIndex == 0 ? "" : "/" + serviceIndex;
    String start = incarnation == 1 ? "" : "/start " + incarnation;
    // A restored disk repeats an incarnation; its replica must still draw another nonce.
    int repeats =
        recovered.records().isEmpty() ? 1 : starts.merge(switchName + start, 1, Integer::sum);
    String again = repeats == 1 ? "" : "/again " + repeats;
    return new Replica(
        config(switchName),
        incarnation,
        inSwitch ? machines.get() : null,
        random.split("switch/" + switchName + "/replica" + service + start + again),
        recovered);
  }

  /**
   * A replica of a packet service that only repeats the deliveries in these records when it boots.
   */
  public Replica reader(String switchName, Recovered records) {
    return new Replica(
        config(switchName), records.incarnation() + 1, null, new SeededRandom(0), records);
  }

  /** Longest value that a message of the group can carry. */
  public int valueBytesMax() {
    return limits().valueBytesMax();
  }

  public ReplicaConfig config(String switchName) {
    return config(serviceFabric.group().node(switchName));
  }

  private ReplicaConfig config(int node) {
    PaxosGroup group = serviceFabric.group();
    return new ReplicaConfig(
        group.id(),
        node,
        IntStream.rangeClosed(1, group.members().size()).boxed().toList(),
        group.node(group.leader()),
        group.initial(),
        new Timing(
            group.heartbeatTicks(),
            group.electionTicksMin(),
            group.electionTicksMax(),
            group.retransmitTicks()),
        limits(),
        group.durability(),
        succession(group),
        new ReadRules(READS_MAX, group.reads().lease()),
        true);
  }

  private Limits limits() {
    PaxosGroup group = serviceFabric.group();
    return new Limits(
        serviceFabric.mtuBytes(),
        group.windowSlots(),
        group.limits().sessionsMax(),
        SNAPSHOT_BYTES_MAX,
        group.limits().inFlightSlots(),
        group.limits().batchValues());
  }

  private static Succession succession(PaxosGroup group) {
    List<String> members = group.members();
    return new Succession(
        members.indexOf(group.leader()) + 1,
        members.indexOf(group.backup()) + 1,
        group.handBackTicks());
  }
}
