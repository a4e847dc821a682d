package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Peers;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord.Checkpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AfterContainer;

/**
 * Wherever a group was when it lost its quorum: what clients were told is true of the new group if
 * a single survivor knew of it, and of nothing else is more asked.
 */
@Label("a group that is rebuilt after a lost quorum")
final class RebuildProperties {

  private static final int STEPS = 600;
  private static final int SESSION = 7;

  private static int kept;
  private static int keptByVoteAlone;
  private static int lost;

  @AfterContainer
  static void somethingHappened() {
    assertThat(kept).isGreaterThan(Rounds.least(500));
    assertThat(keptByVoteAlone).isPositive();
    assertThat(lost).as("that is the price").isPositive();
  }

  @Property(tries = 150, seed = "1", shrinking = ShrinkingMode.OFF)
  void keepsWhatAnySurvivorKnewOf(@ForAll @IntRange(min = 2, max = 5) int members, @ForAll long s) {
    SplittableRandom random = new SplittableRandom(s);
    Cluster former = new Cluster(Setup.of(members).windowSlots(8).seed(s).machine(true));
    int requests = live(former, random);
    List<Replica> survivors = new ArrayList<>();
    for (int node = 1; node <= members; node++) {
      if (random.nextInt(members) == 0) {
        survivors.add(made(former.replica(node).config(), former.stored(node)));
      }
    }
    if (survivors.isEmpty()) {
      survivors.add(made(former.replica(members).config(), former.stored(members)));
    }

    Peers now = new Peers(begun(former, survivors));
    now.go(100);

    for (int sequence = 1; sequence <= requests; sequence++) {
      if (former.invariants().reply(SESSION, sequence) == null) {
        continue;
      }
      long slot = former.invariants().executedIn(SESSION, sequence);
      boolean delivered = survivors.stream().anyMatch(each -> each.nextSlot() > slot);
      if (delivered || isVotedFor(survivors, slot, sequence)) {
        assertThat(now.ask(SESSION + 1, sequence, "get k" + sequence)).isEqualTo("ok v");
        kept++;
        keptByVoteAlone += delivered ? 0 : 1;
      } else {
        lost++;
      }
    }
    assertThat(now.all().stream().map(Replica::stateDigest).distinct()).hasSize(1);
  }

  /** What happens to it before the end; returns how many requests there were. */
  private static int live(Cluster former, SplittableRandom random) {
    int requests = 0;
    for (int step = 0; step < STEPS; step++) {
      int node = 1 + random.nextInt(former.members());
      int draw = random.nextInt(100);
      if (draw < 70 && !former.inFlight().isEmpty()) {
        List<Packet> packets = former.inFlight();
        former.deliver(packets.get(random.nextInt(Math.min(packets.size(), 4))));
      } else if ((draw < 80 || step > STEPS - 30) && former.leader() != 0 && requests < 40) {
        requests++;
        former.propose(former.leader(), SESSION, requests, "put k" + requests + " v");
      } else if (draw == 99) {
        former.restart(node);
      } else {
        former.tick(node);
      }
    }
    return requests;
  }

  private static boolean isVotedFor(List<Replica> survivors, long slot, int sequence) {
    return survivors.stream()
        .map(each -> each.member().acceptor().votedValue(slot))
        .anyMatch(value -> value != null && value.sequence() == sequence);
  }

  private static List<Replica> begun(Cluster former, List<Replica> survivors) {
    return IntStream.rangeClosed(1, former.members())
        .mapToObj(node -> former.replica(node).config().withGroup(2))
        .map(config -> made(config, stored(Rebuild.checkpoint(survivors, config))))
        .toList();
  }

  private static Recovered stored(Checkpoint checkpoint) {
    return new Recovered(List.of(checkpoint));
  }

  private static Replica made(ReplicaConfig config, Recovered stored) {
    return new Replica(
        config,
        stored.incarnation() + 1,
        new KeyValueMachine(),
        new SplittableRandom(config.self()),
        stored);
  }
}
