package io.quorate.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reads by index while members come and go; windows are four slots wide. */
final class ReadsDuringChangesTest {

  private static final long READER = 8;

  /** What each read was told last. */
  private final Map<Long, String> told = new TreeMap<>();

  private Cluster cluster(Setup setup) {
    return new Cluster(
        setup.beginners(3).windowSlots(4).machine(true),
        (replica, event, effects) -> effects.forEach(this::note));
  }

  private void note(Effect effect) {
    if (effect instanceof Effect.Answer(long session, Message message) && session == READER) {
      switch (message) {
        case Message.Reply reply ->
            told.put(reply.result().sequence(), new String(reply.result().bytes(), UTF_8));
        case Message.Refusal refusal -> told.put(refusal.sequence(), "refused");
        default -> throw new AssertionError(message);
      }
    }
  }

  private static void ask(Cluster c, int node, long read) {
    c.step(node, new Event.Asked(Value.of(READER, read, "get k".getBytes(UTF_8))));
  }

  /** So many ticks of one node, or of all with 0, and after each all that is said is heard. */
  private static void run(Cluster c, int node, int ticks) {
    for (int i = 0; i < ticks; i++) {
      if (node == 0) {
        c.tickAll();
      } else {
        c.tick(node);
      }
      c.stabilize();
    }
  }

  /** The next message is heard; if there is none, time passes. */
  private static void goOn(Cluster c) {
    if (c.inFlight().isEmpty()) {
      c.tickAll();
    } else {
      c.deliver(c.inFlight().getFirst());
    }
  }

  /**
   * S1 replaces S2 by S4, and with S4 chooses a value in slot 6, the first that is theirs. S3 has
   * missed all of that. S2 would have it lead the configuration before, where it could answer from
   * what it has; but S2 has voted in the last slot of that configuration.
   */
  @Test
  void whoeverLeadsKnowsOfTheChangeOnceItsMembersHaveAnsweredAnybody() {
    Cluster c = cluster(Setup.of(4));
    run(c, 1, 1);
    c.propose(1, 7, 1, "put k old");
    run(c, 1, 5);
    c.isolate(3);
    c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().replacing(2, 4));
    for (int tick = 0; c.replica(1).configuration().version() == 0; tick++) {
      assertThat(tick).isLessThan(1_000);
      run(c, 1, 1);
      run(c, 4, 1);
    }
    c.propose(1, 7, 2, "put k new");
    c.stabilize();
    assertThat(c.chosen(4, 6)).contains("put k new");

    c.heal();
    c.isolate(1);
    c.tick(2, 20);
    c.tick(3, 20);
    c.deliver("CANVASS 3->2");
    c.deliver("SUPPORT 2->3");
    c.deliver("PREPARE 3->2");
    c.deliver("PROMISE 2->3");
    assertThat(c.replica(3).nextSlot()).as("where the change is").isEqualTo(1);
    assertThat(c.replica(3).isLeader()).isFalse();

    run(c, 0, 100);
    ask(c, c.leader(), 1);
    run(c, 0, 10);
    assertThat(told).containsEntry(1L, "ok new");
  }

  /**
   * S2 and S3 are replaced by S4 and S5, and stop when they are not needed any more; S3 does so too
   * soon. Reads wait for a round that only they could confirm.
   */
  @Test
  void aReadThatOnlyFormerMembersCouldConfirmHoldsNobodyUp() {
    Cluster c = cluster(Setup.of(5).pipeline(1, 1).ranges(false));
    run(c, 0, 2);
    c.propose(1, 7, 1, "put k v");
    run(c, 0, 10);
    c.stop(3);
    List<Integer> next = List.of(1, 4, 5);
    c.change(1, 1, new Configuration(1, next, next, Quorums.majority(3)));
    while (c.replica(1).votedBallot(5) == Ballot.NONE) {
      goOn(c);
    }
    ask(c, 1, 1);
    ask(c, 1, 2);
    while (c.replica(2).votedBallot(5) == Ballot.NONE) {
      c.deliver(c.inFlight().getFirst());
    }
    c.stop(2);
    run(c, 0, 100);
    assertThat(c.replica(1).isLeader()).isTrue();
    assertThat(c.replica(1).isNeeded(2)).isFalse();

    ask(c, 1, 3);
    run(c, 0, 10);
    assertThat(told).containsOnlyKeys(1L, 2L, 3L).containsEntry(3L, "ok v");
  }
}
