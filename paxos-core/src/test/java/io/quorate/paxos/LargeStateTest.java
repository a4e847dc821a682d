package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.WrappedStore;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** States that take many steps to write down: nothing waits for it, and nothing is lost by it. */
class LargeStateTest {

  private static final Timing TIMING = new Timing(5, 20, 20, 8);
  private static final int KEYS = 200;
  private static final String LONG = "x".repeat(300);

  /** A state of some 60 KB, of which a step writes one. */
  private static Cluster withMuchState(int windowSlots) {
    Cluster c =
        new Cluster(
            Setup.of(3).timing(TIMING).windowSlots(windowSlots).machine(true).stepBytes(1000));
    c.stabilize();
    for (int key = 1; key <= KEYS; key++) {
      c.propose(1, 7, key, "put k" + key + " " + LONG);
      c.stabilize();
      c.tick(1);
    }
    return c;
  }

  private static List<Checkpoint> checkpoints(List<Effect> effects) {
    return effects.stream()
        .filter(each -> each instanceof Effect.Store(Checkpoint _))
        .map(each -> (Checkpoint) ((Effect.Store) each).record())
        .toList();
  }

  @Tag("slow")
  @Test
  void aCheckpointHoldsWhatWasDeliveredWhileItWasWritten() {
    Cluster c = withMuchState(64);
    List<Checkpoint> taken = List.of();
    for (int request = KEYS + 1; taken.isEmpty() && request < 10 * KEYS; request++) {
      c.propose(1, 7, request, "put k1 " + request);
      c.stabilize();
      taken = checkpoints(c.step(1, new Event.Ticked()));
    }

    Checkpoint found = taken.getFirst();
    assertThat(found.since()).hasSizeGreaterThan(10);
    assertThat(found.stateSlot()).isEqualTo(found.nextSlot() - found.since().size());
    assertThat(found.nextSlot()).isEqualTo(c.replica(1).nextSlot());

    long before = c.replica(1).stateDigest();
    c.restart(1);
    assertThat(c.replica(1).stateDigest()).isEqualTo(before);
    assertThat(c.replica(1).nextSlot()).isEqualTo(found.nextSlot());
  }

  @Test
  void aMemberThatLagsBehindGetsASnapshotWhileSlotsGoOn() {
    Cluster c = withMuchState(16);
    c.isolate(3);
    for (int request = KEYS + 1; request <= KEYS + 40; request++) {
      c.propose(1, 7, request, "put k2 " + request);
      c.stabilize();
      c.tick(1);
    }
    c.heal();
    int request = KEYS + 41;
    while (c.replica(3).nextSlot() < c.replica(1).nextSlot() && request < 100 * KEYS) {
      if (request % 20 == 0) {
        c.propose(1, 7, request / 20 + KEYS, "append k3 x");
      }
      c.tick(1);
      c.tick(2);
      c.tick(3);
      c.stabilize();
      request++;
    }

    assertThat(c.replica(3).counters().snapshotsInstalled()).isPositive();
    assertThat(c.replica(3).nextSlot()).isEqualTo(c.replica(1).nextSlot());
    assertThat(c.replica(3).stateDigest()).isEqualTo(c.replica(1).stateDigest());
  }

  /**
   * While the state is on its way, the group orders several windows. Memory holds these values no
   * more, but for that of the member who gave the state, which is not the leader.
   */
  @Test
  void whoGetsAStateSlowlyGoesOnWithWhatWasOrderedMeanwhile() {
    Cluster c = withMuchState(16);
    c.stop(3);
    int request = KEYS;
    for (int left = 40; left > 0; left--) {
      order(c, ++request);
    }
    c.inFlight().removeIf(LargeStateTest::concernsTheThird);
    c.restart(3);
    for (int tick = 1; c.replica(3).counters().snapshotsInstalled() == 0 && tick < 1_000; tick++) {
      order(c, ++request);
      c.tickAll();
      c.inFlight().removeIf(each -> each.to() == 1 && asks(each));
      if (tick % 20 == 0) {
        deliverToAndFromTheThird(c);
      }
    }
    long installed = c.replica(3).nextSlot();
    assertThat(c.replica(1).nextSlot()).isGreaterThan(installed + 2 * 16);
    assertThat(c.chosen(1, installed)).isEqualTo("unknown");

    for (int tick = 0; c.replica(3).nextSlot() < c.replica(1).nextSlot() && tick < 200; tick++) {
      order(c, ++request);
      c.tickAll();
      deliverToAndFromTheThird(c);
    }
    assertThat(c.replica(3).nextSlot()).isEqualTo(c.replica(1).nextSlot());
    assertThat(c.replica(3).stateDigest()).isEqualTo(c.replica(1).stateDigest());
    assertThat(c.replica(3).counters().snapshotsInstalled()).isOne();
  }

  private static boolean asks(Packet packet) {
    return packet.type() == EtherType.REPAIR || packet.type() == EtherType.FETCH;
  }

  private static void deliverToAndFromTheThird(Cluster c) {
    c.inFlight().stream().filter(LargeStateTest::concernsTheThird).toList().forEach(c::deliver);
  }

  /** More is ordered than could be told, whatever is kept: there is no end to it. */
  @Test
  void aMemberThatIsOvertakenByEverySnapshotSaysSo() {
    Cluster c = withMuchState(16);
    c.stop(3);
    int request = KEYS;
    for (int left = 40; left > 0; left--) {
      order(c, ++request);
    }
    c.restart(3);
    while (c.replica(3).trouble() == null && request < 100 * KEYS) {
      for (int left = 20; left > 0; left--) {
        order(c, ++request);
      }
      c.tickAll();
      deliverToAndFromTheThird(c);
    }
    assertThat(c.replica(3).trouble()).contains("does not catch up");

    for (int tick = 0; tick < 100; tick++) {
      c.stabilize();
      c.tickAll();
    }
    assertThat(c.replica(3).nextSlot()).isEqualTo(c.replica(1).nextSlot());
    assertThat(c.replica(3).trouble()).isNull();
  }

  /** A state that is large from the first, as one that the host has loaded. */
  private static final class Loaded implements StateMachine {
    private byte[] state = new byte[100_000];

    @Override
    public byte[] apply(byte[] command) {
      state[0]++;
      return command;
    }

    @Override
    public byte[] query(byte[] question) {
      return question;
    }

    @Override
    public long digest() {
      return state[0];
    }

    @Override
    public byte[] snapshot() {
      return state.clone();
    }

    @Override
    public void restore(byte[] snapshot) {
      state = snapshot.clone();
    }
  }

  /** One of two members, or the third node, which stands by. */
  private static Replica loaded(int node) {
    ReplicaConfig config =
        new ReplicaConfig(
                1,
                node,
                List.of(1, 2, 3),
                1,
                Quorums.majority(3),
                TIMING,
                new Limits(1500, 4, 64, 1 << 20).withStepBytes(16),
                Durability.DURABLE)
            .withInitial(Configuration.of(List.of(1, 2), Quorums.majority(2)));
    Recovered stored = new Recovered(List.of(Bootstrap.newGroup(config, 7)));
    return new Replica(config, 1, new Loaded(), new SplittableRandom(node), stored);
  }

  /**
   * Who hears of another node takes a checkpoint. It is still being written when that node lacks
   * what followed.
   */
  @Test
  void aStateThatIsLargeFromTheFirstIsGivenOutOnceItIsOfUse() {
    Peers peers = new Peers(List.of(loaded(1), loaded(2), loaded(3)));
    peers.go(1);
    peers.stop(3);
    for (int request = 1; request <= 10; request++) {
      assertThat(peers.ask(7, request, "a")).isEqualTo("a");
      peers.go(5); // The leader hears that there is room in the window.
    }

    peers.start(loaded(3));
    peers.go(3000);

    assertThat(peers.replica(3).nextSlot()).isEqualTo(peers.leader().nextSlot());
    assertThat(peers.replica(3).stateDigest()).isEqualTo(peers.leader().stateDigest());
  }

  /** Counts the entries that it writes into snapshots. */
  private static final class Metered extends WrappedStore {
    int saved;

    @Override
    public Saving save() {
      Saving saving = super.save();
      return out -> {
        saved++;
        return saving.save(out);
      };
    }
  }

  private static ReplicaConfig twoAndAStandby(int node) {
    return ReplicaConfig.durable(node, 3)
        .withLimits(Limits.DEFAULT.withWindowSlots(16).withStepBytes(1000))
        .withInitial(Configuration.of(List.of(1, 2), Quorums.majority(2)));
  }

  private static Replica started(int node, StateMachine machine, List<StoreRecord> records) {
    Recovered stored = new Recovered(records);
    return new Replica(
        twoAndAStandby(node),
        stored.incarnation() + 1,
        machine,
        new SplittableRandom(node),
        stored);
  }

  @Test
  void theCheckpointThatEndsARecoveryTakesManySteps() {
    Peers peers = new Peers(List.of());
    for (int node : List.of(1, 2)) {
      peers.start(
          started(
              node, new KeyValueMachine(), List.of(Bootstrap.newGroup(twoAndAStandby(node), 7))));
    }
    peers.go(300);
    for (int key = 1; key <= KEYS; key++) {
      assertThat(peers.ask(7, key, "put k" + key + " " + LONG)).isEqualTo("ok");
      peers.go(3); // The leader hears that there is room in the window.
    }
    Metered machine = new Metered();
    peers.stored(3).add(Bootstrap.existingGroup(twoAndAStandby(3)));
    peers.start(started(3, machine, peers.stored(3)));

    List<Integer> savedBySteps = new ArrayList<>();
    peers.afterStep(() -> {
      savedBySteps.add(machine.saved);
      machine.saved = 0;
    });
    peers.go(500);

    assertThat(savedBySteps).allMatch(entries -> entries < 10).anyMatch(entries -> entries > 0);
    Replica restarted = started(3, new KeyValueMachine(), peers.stored(3));
    assertThat(restarted.isRecovering()).isFalse();
    assertThat(restarted.stateDigest()).isEqualTo(peers.leader().stateDigest());
  }

  private static void order(Cluster c, int request) {
    c.propose(1, 7, request, "put k2 " + request);
    c.tick(1);
    List<Packet> others = others(c);
    while (!others.isEmpty()) {
      others.forEach(c::deliver);
      others = others(c);
    }
  }

  private static List<Packet> others(Cluster c) {
    return c.inFlight().stream().filter(each -> !concernsTheThird(each)).toList();
  }

  private static boolean concernsTheThird(Packet packet) {
    return packet.to() == 3 || packet.from() == 3;
  }
}
