package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whoever is to vote catches up first; and a configuration is in force when it can go on alone. */
final class NewcomersTest {

  private final List<Reason> refused = new ArrayList<>();
  private final Cluster c = cluster(64);

  private Cluster cluster(int window) {
    return new Cluster(
        Setup.of(6).beginners(3).windowSlots(window).machine(true),
        (replica, event, effects) -> effects.forEach(this::note));
  }

  private void note(Effect effect) {
    if (effect instanceof Effect.Answer(long session, Refusal refusal) && session != 7) {
      refused.add(refusal.reason());
    }
  }

  private static void go(Cluster c, int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      c.stabilize();
      c.tickAll();
    }
  }

  private static void fill(Cluster c, int requests) {
    for (int request = 1; request <= requests; request++) {
      c.propose(c.leader(), 7, request, "put k" + request + " v");
      c.stabilize();
      c.tick(c.leader());
    }
  }

  @Test
  void aMemberThatWasNeverHeardGetsNoVote() {
    fill(c, 5);
    c.stop(4);
    c.change(1, 1, c.replica(1).newestConfiguration().adding(4));
    go(c, 60);

    assertThat(refused).as("whoever asked is told").containsExactly(Reason.BUSY);
    assertThat(c.replica(1).newestConfiguration().version()).isZero();
    c.change(1, 2, c.replica(1).newestConfiguration().adding(5));
    go(c, 60);
    assertThat(c.replica(1).configuration().acceptors())
        .as("nothing is left of the first change")
        .containsExactly(1, 2, 3, 5);
  }

  /** It had answered when it was a member, and is switched off since. */
  @Test
  void aFormerMemberThatIsGoneGetsNoVote() {
    c.stabilize();
    c.change(1, 1, c.replica(1).newestConfiguration().removing(3));
    go(c, 60);
    assertThat(c.replica(1).configuration().acceptors()).containsExactly(1, 2);
    c.stop(3);
    go(c, 60);

    c.change(1, 2, c.replica(1).newestConfiguration().adding(3));
    go(c, 60);

    assertThat(refused).containsExactly(Reason.BUSY);
    assertThat(c.replica(1).configuration().acceptors()).containsExactly(1, 2);
  }

  @Test
  void whatWaitsIsWithdrawnByWhateverIsAskedForNext() {
    c.stabilize();
    c.stop(4);
    c.change(1, 1, c.replica(1).newestConfiguration().adding(4));
    c.change(1, 2, c.replica(1).newestConfiguration().removing(3));
    go(c, 60);

    assertThat(refused).containsExactly(Reason.BUSY);
    assertThat(c.replica(1).configuration().acceptors()).containsExactly(1, 2);
  }

  @Test
  void aLeaderThatLeadsNoMoreSaysSo() {
    c.stop(4);
    c.change(1, 1, c.replica(1).newestConfiguration().adding(4));
    c.isolate(1);
    c.tick(1, 40);

    assertThat(refused).hasSize(1);
    c.heal();
    go(c, 100);
    assertThat(c.replica(c.leader()).newestConfiguration().version()).isZero();
  }

  /** It lacks more than is remembered value by value, and the group goes on meanwhile. */
  @Test
  void whoeverComesHasAllWhenItBeginsToVote() {
    fill(c, 200);
    c.change(1, 1, c.replica(1).newestConfiguration().adding(4));
    while (c.replica(1).newestConfiguration().version() == 0) {
      assertThat(refused).isEmpty();
      if (c.inFlight().isEmpty()) {
        c.tickAll();
      } else {
        c.deliver(c.inFlight().getFirst());
      }
    }
    assertThat(c.replica(4).nextSlot()).isGreaterThanOrEqualTo(200);
  }

  /** The old room is switched off as soon as anybody sees the new one in force. */
  @Tag("long")
  @ParameterizedTest
  @ValueSource(ints = {4, 64, 256})
  void theNewMembersGoOnAloneAsSoonAsTheyAreInForce(int window) {
    Cluster room = cluster(window);
    fill(room, 300);
    List<Integer> next = List.of(4, 5, 6);
    room.change(1, 1, room.replica(1).newestConfiguration().next(next, next));
    while (isInForceNowhere(room)) {
      List<Packet> inFlight = room.inFlight();
      if (inFlight.isEmpty()) {
        room.tickAll();
      } else {
        // What is said to the new members is slow.
        room.deliver(
            inFlight.stream()
                .filter(each -> each.to() <= 3)
                .findFirst()
                .orElse(inFlight.getFirst()));
      }
    }
    for (int node = 1; node <= 3; node++) {
      room.stop(node);
    }
    go(room, 100);

    assertThat(room.leader()).isGreaterThan(3);
    room.propose(room.leader(), 7, 301, "put k v");
    go(room, 20);
    assertThat(room.invariants().isExecuted(room.leader(), 7, 301)).isTrue();
  }

  private static boolean isInForceNowhere(Cluster room) {
    for (int node = 1; node <= room.members(); node++) {
      if (room.replica(node).configuration().version() > 0) {
        return false;
      }
    }
    return true;
  }
}
