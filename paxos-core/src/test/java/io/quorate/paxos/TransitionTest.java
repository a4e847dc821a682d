package io.quorate.paxos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.EtherType;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Three members lead, and a fourth is to join them; windows are four slots wide. */
final class TransitionTest {

  /** Ticks until what was not answered is sent again. */
  private static final int REPEAT = 8;

  private final Cluster c = new Cluster(Setup.of(4).beginners(3).windowSlots(4).machine(true));

  private List<Integer> asked() {
    return c.inFlight().stream()
        .filter(each -> each.type() == EtherType.PREPARE)
        .map(Packet::to)
        .toList();
  }

  private void change() {
    c.stabilize();
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    c.tick(1, 5);
    c.stabilize();
    c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().adding(4));
    c.deliver("ACCEPT 1->2 slot=1");
    c.deliver("LEARN 2->1 slot=1");
  }

  @Test
  void whoeverDoesNotPromiseIsAskedAgainAndAgain() {
    change();
    assertThat(asked()).as("the leader has promised itself").containsExactly(2, 3, 4);
    c.deliver("PREPARE 1->2");
    c.deliver("PROMISE 2->1");
    for (int round = 0; round < 2; round++) {
      c.drop("PREPARE");

      c.tick(1, REPEAT - 1);
      assertThat(asked()).isEmpty();
      c.tick(1);
      assertThat(asked()).as("and who has promised is left alone").containsExactly(3, 4);
    }

    c.deliver("PREPARE 1->4");
    c.deliver("PROMISE 4->1");
    c.drop("PREPARE");
    c.tick(1, REPEAT);
    assertThat(asked()).as("three of four are enough").isEmpty();
  }

  @Test
  void theSlotsOfTheNextConfigurationWaitForItsPromises() {
    change();
    c.drop("PREPARE");
    c.stabilize();
    c.tick(1, 5);
    c.stabilize();
    for (int slot = 2; slot < 6; slot++) {
      c.propose(1, 8, slot, "put j " + slot);
      c.stabilize();
    }
    assertThat(c.replica(1).nextSlot()).as("clients use the slots up to its first").isEqualTo(6);
    assertThat(c.propose(1, 7, 2, "put k w"))
        .as("slot 6 is the next configuration's")
        .singleElement()
        .isInstanceOf(Effect.Answer.class);
    assertThat(c.step(1, new Event.Asked(Value.of(7, 3, "get k".getBytes(UTF_8)))))
        .as("what was chosen from slot 6 on, by whom ever, only its own members could tell")
        .containsExactly(
            new Effect.Answer(7, new Message.Refusal(7, 3, Message.Refusal.Reason.BUSY, 1)));

    c.tick(1, REPEAT - 5);
    c.stabilize();
    c.propose(1, 7, 2, "put k w");
    c.stabilize();
    assertThat(c.chosen(1, 6)).contains("put k w");
  }

  /**
   * S1 and S4 have chosen another change in the first slot that is theirs, and more values behind
   * it than are proposed anew at a time. S3 has missed all of that, and the change to S4; S2 has
   * missed the last slot in which it votes. With S2, S3 leads; and messages of phase 1 are the
   * quickest.
   */
  @Tag("slow")
  @Test
  void whatWasFoundBehindAnotherChangeIsProposedAnewToTheLast() {
    int window = 512;
    int behind = 300;
    Cluster wide =
        new Cluster(Setup.of(4).beginners(3).windowSlots(window).machine(true).ranges(false));
    wide.stabilize();
    wide.propose(1, 7, 1, "put k first");
    wide.stabilize();
    wide.isolate(3);
    wide.changeAndPropose(1, 1, wide.replica(1).newestConfiguration().replacing(2, 4));
    Predicate<Packet> late =
        each ->
            each.to() == 2
                && each.envelope().message() instanceof Message.Accept accept
                && accept.slot() > window;
    long first = window + 2L;
    for (int tick = 0; wide.replica(1).votedBallot(first - 1) == Ballot.NONE; tick++) {
      assertThat(tick).isLessThan(1_000);
      run(wide, late);
      wide.tick(1);
      wide.tick(4);
    }
    Configuration now = wide.replica(1).newestConfiguration();
    wide.change(1, 2, now.next(now.acceptors(), now.learners()));
    for (int request = 1; request <= behind; request++) {
      wide.propose(1, 7, request + 1, "put k " + request);
    }
    run(wide, late);
    assertThat(wide.chosen(1, first + behind)).contains("put k 300");

    wide.heal();
    wide.isolate(1);
    wide.stand(3);
    for (int i = 0; i < 20_000 && wide.replica(3).nextSlot() <= first + behind; i++) {
      if (wide.inFlight().isEmpty()) {
        wide.tick(3);
      } else {
        wide.deliver(phase1First(wide.inFlight()));
      }
    }
    assertThat(wide.chosen(3, first + behind)).contains("put k 300");
  }

  private static Packet phase1First(List<Packet> inFlight) {
    return inFlight.stream()
        .filter(each -> each.type() == EtherType.PREPARE || each.type() == EtherType.PROMISE)
        .findFirst()
        .orElse(inFlight.getFirst());
  }

  private static void run(Cluster cluster, Predicate<Packet> lost) {
    cluster.inFlight().removeIf(lost);
    while (!cluster.inFlight().isEmpty()) {
      cluster.deliver(cluster.inFlight().getFirst());
      cluster.inFlight().removeIf(lost);
    }
  }
}
