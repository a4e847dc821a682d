package io.quorate.paxos;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Cluster;
import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Packet;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.cluster.Solo;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Accept;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Learn;
import io.quorate.paxos.message.Message.Promise;
import io.quorate.paxos.message.Message.Trust;
import io.quorate.paxos.message.Message.Vote;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.Encoder;
import io.quorate.paxos.wire.EtherType;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One no-op that fills the rest of a configuration's slots. */
final class RangesTest {

  private static final Ballot FIRST = new Ballot(0, 1);
  private static final Ballot LATER = new Ballot(0, 3);
  private static final Value RANGE = Value.noop(3);
  private static final Value PUT = Solo.put(1);

  private static Solo node() {
    return new Solo(Setup.of(3).windowSlots(8).machine(true), 2);
  }

  /** Node 1 of three has proposed other quorums. */
  private static Cluster changing(int windowSlots) {
    Cluster c = new Cluster(Setup.of(3).windowSlots(windowSlots).machine(true).framed(true));
    c.stabilize();
    c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().resized(3, 1));
    return c;
  }

  @ParameterizedTest
  @ValueSource(ints = {256, 65_536})
  void aChangeTakesTheSameFewRoundTripsInAnyWindow(int windowSlots) {
    Cluster c = changing(windowSlots);
    int messages = 0;
    int delays = 0;
    for (; !c.inFlight().isEmpty(); delays++) {
      List<Packet> sent = List.copyOf(c.inFlight());
      messages += sent.size();
      sent.forEach(c::deliver);
    }

    assertThat(delays).isLessThanOrEqualTo(12);
    assertThat(messages).isLessThan(60);
    for (int node = 1; node <= 3; node++) {
      assertThat(c.replica(node).configuration().version()).isOne();
    }
    c.propose(1, 7, 1, "put k v");
    c.stabilize();
    assertThat(c.chosen(3, windowSlots + 1)).contains("put k v");
  }

  @Test
  void aMemberThatHasMissedTheChangeNeedsNoSnapshot() {
    Cluster c = new Cluster(Setup.of(3).windowSlots(256).machine(true));
    c.stabilize();
    c.isolate(3);
    for (int request = 1; request <= 200; request++) {
      if (request == 100) {
        c.changeAndPropose(1, 1, c.replica(1).newestConfiguration().resized(2, 2));
        c.stabilize();
      }
      c.propose(1, 7, request, "put k " + request);
      c.stabilize();
    }

    c.heal();
    for (int tick = 0; tick < 100; tick++) {
      c.tickAll();
      c.stabilize();
    }

    assertThat(c.replica(3).nextSlot()).isEqualTo(c.replica(1).nextSlot()).isEqualTo(457);
    assertThat(c.counted(Counters::snapshotsTaken)).isZero();
  }

  /** All nodes stop after each message in turn, and start again from their disks. */
  @Test
  void aChangeEndsWhereverItsMembersRestart() {
    for (int messages = 0; ; messages++) {
      Cluster c = changing(64);
      for (int left = messages; left > 0 && !c.inFlight().isEmpty(); left--) {
        c.deliver(c.inFlight().getFirst());
      }
      if (c.inFlight().isEmpty()) {
        assertThat(messages).isGreaterThan(20);
        return;
      }
      c.inFlight().clear();
      for (int node = 1; node <= 3; node++) {
        c.restart(node);
      }
      for (int tick = 0; tick < 200; tick++) {
        c.tickAll();
        c.stabilize();
      }
      assertThat(c.replica(3).configuration().version()).as("after %s", messages).isOne();
    }
  }

  /**
   * Release 0.9.0 was filling slots 2 to 17 one by one, to remove node 3, when all nodes stopped.
   */
  @Test
  void storedLogsThatEndInTheMiddleOfAChangeGoOn() throws IOException {
    Hosts hosts = new Hosts(Setup.of(3).windowSlots(16).machine(true));
    hosts.inFlight().clear();
    for (int node = 1; node <= 3; node++) {
      try (InputStream log = getClass().getResourceAsStream("/changing-0.9.0/" + node + ".log")) {
        byte[] bytes = requireNonNull(log).readAllBytes();
        hosts.startWith(node, ((LogReader.Intact) LogReader.read(0, bytes)).recovered());
      }
    }
    assertThat(hosts.replica(1).configuration().version()).isZero();

    hosts.run(100);
    hosts.stop(3);

    assertThat(hosts.replica(1).configuration().acceptors()).containsExactly(1, 2);
    hosts.submit("put j new");
    assertThat(hosts.ask("get k")).isEqualTo("ok old");
  }

  @Test
  void aNewLeaderProposesNothingInsideARangeThatItHasFound() {
    Solo leader = node();

    leader.isElected(new Vote(0, LATER, RANGE), new Vote(1, FIRST, PUT), new Vote(3, LATER, PUT));

    assertThat(leader.proposals()).isEqualTo(Map.of(0L, RANGE, 3L, PUT));
  }

  @Test
  void aRangeGivesWayToAVoteOfAHigherBallotInsideIt() {
    Solo leader = node();

    leader.isElected(new Vote(0, FIRST, RANGE), new Vote(2, LATER, PUT));

    assertThat(leader.proposals()).isEqualTo(Map.of(0L, Value.NOOP, 1L, Value.NOOP, 2L, PUT));
  }

  @Test
  void aVoteOfAHigherBallotBehindARangeLeavesItAlone() {
    Solo leader = node();

    leader.isElected(new Vote(0, FIRST, RANGE), new Vote(3, LATER, PUT));

    assertThat(leader.proposals()).isEqualTo(Map.of(0L, RANGE, 3L, PUT));
  }

  @Test
  void aCandidateThatHasNoRoomForARangeCatchesUpFirst() {
    Solo node = node();
    Ballot own = node.becomesCandidate();

    node.hears(3, new Promise(own, 0, List.of(new Vote(6, FIRST, RANGE)), 7, true, 0, 0));

    assertThat(node.replica().isLeader()).isFalse();
  }

  @Test
  void anAcceptorVotesForARangeOnlyIfAllOfItFitsItsWindow() {
    Solo node = node();
    node.hears(1, new Trust(FIRST, 0, 0, 0, 0));

    assertThat(node.hears(1, new Accept(FIRST, 6, RANGE))).isEmpty();
    assertThat(node.hears(1, new Accept(FIRST, 5, RANGE)))
        .hasOnlyElementsOfType(Learn.class)
        .isNotEmpty();
  }

  @Test
  void onlyMessagesWithARangeHaveWireVersion3() {
    for (Value value : List.of(Value.NOOP, RANGE, Value.noop(Limits.WINDOW_SLOTS_MOST))) {
      List<Vote> votes = List.of(new Vote(0, FIRST, Value.NOOP), new Vote(1, FIRST, value));
      for (Message message :
          List.of(
              new Accept(FIRST, 1, value),
              new Chosen(1, value),
              new Promise(FIRST, 0, votes, 2, true, 0, 0))) {
        Envelope envelope = new Envelope(1, 1, 1, message);
        byte[] bytes = Encoder.encode(envelope);

        assertThat((int) bytes[2]).isEqualTo(value.isRange() ? 3 : 1);
        assertThat(Decoder.decode(EtherType.of(message).code(), bytes, 0, bytes.length))
            .isEqualTo(new Decoded.Frame(envelope));
      }
    }
  }

  @Test
  void aStoredRangeIsReadBack() {
    StoreRecord delivered = new StoreRecord.Delivered(5, RANGE);

    assertThat(LogReader.read(0, RecordCodec.encode(delivered, 0)))
        .isInstanceOfSatisfying(
            LogReader.Intact.class,
            log -> assertThat(log.recovered().records()).containsExactly(delivered));
  }
}
