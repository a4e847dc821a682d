package io.quorate.fabric.switchprogram;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution.Outcome;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What comes after a record waits until the record is durable, and nothing else does. */
class JournalTest {

  private static final Ballot BALLOT = new Ballot(1, 1);
  private static final Effect DELIVERED = new Effect.Store(new StoreRecord.Delivered(0, null));
  private static final Effect DELIVERY = new Effect.Deliver(0, Value.NOOP, Outcome.NOOP, 0);
  private static final Effect REPLY = new Effect.Answer(7, new Message.Reply(Value.NOOP));
  private static final Effect ACCEPT =
      new Effect.Broadcast(new Message.Accept(BALLOT, 1, Value.NOOP));

  private final HandDisk disk = new HandDisk();
  private final List<Effect> released = new ArrayList<>();
  private Journal journal = new Journal(disk, true, released::add);

  private Recovered read() {
    Recovered found = journal.read();
    if (found == null) {
      throw new AssertionError(journal.damage());
    }
    return found;
  }

  private static Effect vote(long slot) {
    return new Effect.Store(new StoreRecord.Voted(BALLOT, slot, Value.NOOP));
  }

  private static Effect learn(long slot) {
    return new Effect.Broadcast(new Message.Learn(BALLOT, slot));
  }

  /** A replica's step: its effects, and those that the caller carries out at once. */
  private List<Effect> step(Effect... effects) {
    List<Effect> passed = new ArrayList<>();
    for (Effect effect : effects) {
      if (journal.pass(effect)) {
        passed.add(effect);
      }
    }
    journal.sync();
    return passed;
  }

  @Test
  void whatIsNotBehindARecordGoesAtOnce() {
    assertThat(step(learn(0), vote(1), learn(1))).containsExactly(learn(0));
    assertThat(released).isEmpty();
  }

  @Test
  void whatIsBehindARecordGoesWhenTheRecordIsDurable() {
    step(vote(0), learn(0));
    disk.done();

    assertThat(released).containsExactly(learn(0));
    assertThat(step(learn(1))).as("nothing is held any more").containsExactly(learn(1));
  }

  @Test
  void whatLaterStepsSayWaitsBehindIt() {
    step(vote(0));
    assertThat(step(learn(7))).isEmpty();
    disk.done();

    assertThat(released).containsExactly(learn(7));
  }

  @Test
  void whatIsStoredDuringASyncSharesTheNext() {
    step(vote(0), learn(0));
    step(vote(1), learn(1));
    step(vote(2), learn(2));
    step(vote(3), learn(3));
    disk.done();
    assertThat(released).containsExactly(learn(0));
    disk.done();

    assertThat(released).containsExactly(learn(0), learn(1), learn(2), learn(3));
    assertThat(disk.sync).isNull();
    assertThat(journal.syncs()).isEqualTo(2);
    assertThat(journal.records()).isEqualTo(4);
  }

  @Test
  void aRequestedSyncCoversAllStepsBeforeItAndNoneAfter() {
    journal.syncOnRequest();
    step(vote(0), learn(0));
    step(vote(1), learn(1));
    assertThat(disk.sync).isNull();

    journal.startSync();
    step(vote(2), learn(2));
    assertThat(journal.needsSync()).as("while one is running").isFalse();
    disk.done();

    assertThat(released).containsExactly(learn(0), learn(1));
    assertThat(disk.sync).isNull();
    assertThat(journal.needsSync()).isTrue();
  }

  @Test
  void anEarlyCommitNeedsNoSyncForTheRecordOfItsDelivery() {
    assertThat(step(DELIVERED, DELIVERY, REPLY, ACCEPT)).containsExactly(DELIVERY, REPLY, ACCEPT);
    assertThat(disk.sync).isNull();

    step(vote(1), learn(1));
    disk.done();
    assertThat(journal.records()).as("it shares the next vote's sync").isEqualTo(2);
  }

  @Test
  void anEarlyCommitWaitsForTheMembersOwnVote() {
    step(vote(0));

    assertThat(step(DELIVERED, DELIVERY, REPLY)).isEmpty();
    disk.done();

    assertThat(released).containsExactly(DELIVERY, REPLY);
    assertThat(disk.sync).isNull();
  }

  @Test
  void aReportOfProgressWaitsForTheRecordsOfEarlyDeliveries() {
    Effect ack = new Effect.Send(1, new Message.Ack(BALLOT, 1, 0));
    step(DELIVERED, DELIVERY);

    assertThat(step(ack, REPLY)).isEmpty();
    disk.done();

    assertThat(released).containsExactly(ack, REPLY);
  }

  @Test
  void noDeliveryIsEarlyWhileTheConfigurationChanges() {
    Configuration next = Configuration.of(List.of(1, 2, 3), Quorums.majority(3));
    step(new Effect.Reconfigured(next, 9, false));

    assertThat(step(DELIVERED, DELIVERY)).isEmpty();
    disk.done();
    step(new Effect.Reconfigured(next, 9, true));

    assertThat(step(DELIVERED, DELIVERY)).containsExactly(DELIVERY);
  }

  @Test
  void whatWaitedIsLostInACrashAndALateSyncMeansNothing() {
    step(vote(0), learn(0));
    Runnable late = disk.sync;
    disk.sync = null;
    journal.crash();
    disk.cut(0);
    assertThat(read().records()).isEmpty();
    step(vote(1), learn(1));

    assertThat(late).isNotNull();
    if (late != null) {
      late.run();
    }

    assertThat(released).isEmpty();
    disk.done();
    assertThat(released).containsExactly(learn(1));
  }

  @Test
  void aTornRecordIsCutOffAndCountedAndTheOthersAreRead() {
    step(vote(0));
    long whole = disk.bytes.length;
    step(vote(1));
    journal.crash();
    disk.sync = null;
    disk.cut(disk.bytes.length - 3);
    long torn = disk.bytes.length - whole;

    assertThat(read().records()).containsExactly(new StoreRecord.Voted(BALLOT, 0, Value.NOOP));
    assertThat(journal.tornBytes()).isEqualTo(torn);
    assertThat(disk.bytes).hasSize((int) whole);
  }

  @Test
  void aRecordThatWasDurableAndIsDamagedStopsTheNode() {
    step(vote(0));
    disk.done();
    step(vote(1));
    journal.crash();
    disk.bytes[20] ^= 1;

    assertThat(journal.read()).isNull();
    assertThat(journal.damage()).contains("the log is damaged at byte 0");
    assertThat(step(vote(2), learn(2))).as("who has forgotten says nothing").isEmpty();
  }

  @Test
  void aLogThatIsWholeAndShorterThanWhatWasDurableStopsTheNodeUntilItIsPutBack() {
    step(vote(0));
    byte[] shorter = disk.bytes.clone();
    step(vote(1));
    disk.done();
    disk.done();
    byte[] whole = disk.bytes;
    disk.durable = whole.length;
    journal.crash();
    disk.bytes = shorter;

    assertThat(journal.read()).isNull();
    assertThat(journal.isOut()).isTrue();
    assertThat(journal.damage()).contains("durable up to byte " + whole.length);
    assertThat(disk.bytes).as("nothing is cut off").isEqualTo(shorter);

    disk.bytes = whole;
    assertThat(read().records()).hasSize(2);
    assertThat(journal.isOut()).isFalse();
  }

  @Test
  void aFullDiskLetsOutWhatWasStoredBeforeAndNothingSince() {
    step(vote(0), learn(0));
    disk.room = disk.bytes.length;
    assertThat(step(vote(1), learn(1))).isEmpty();
    assertThat(journal.isFull()).isTrue();
    disk.done();

    assertThat(released).containsExactly(learn(0));
    assertThat(step(learn(9))).isEmpty();
    assertThat(disk.sync).isNull();
  }

  @Test
  void whatACheckpointReplacesIsThrownAwayWhenItIsDurableAndNotBefore() {
    step(vote(0));
    disk.done();
    long before = disk.bytes.length;
    step(
        new Effect.Store(
            new StoreRecord.Checkpoint(1, BALLOT, 1, 0, new byte[] {1, 2, 3}, List.of())));
    assertThat(disk.start).isZero();
    disk.done();

    assertThat(disk.start).isEqualTo(before);
    assertThat(journal.checkpoints()).isOne();
    assertThat(read().records()).singleElement().isInstanceOf(StoreRecord.Checkpoint.class);
  }

  @Test
  void whatACheckpointReplacesStaysAndIsRepeatedUntilTheConsumerIsSynced() {
    List<Runnable> syncs = new ArrayList<>();
    journal.trimAfter(syncs::add);
    step(vote(0));
    disk.done();
    long before = disk.bytes.length;
    step(
        new Effect.Store(new StoreRecord.Checkpoint(1, BALLOT, 1, 0, new byte[3], List.of())),
        learn(1));
    disk.done();
    assertThat(released).as("nothing waits for the consumer").containsExactly(learn(1));

    journal.crash();
    syncs.removeFirst().run();
    assertThat(read().records()).hasSize(1);
    List<Recovered> repeated = new ArrayList<>();
    journal.takeSuperseded(repeated::add);

    assertThat(repeated)
        .flatMap(Recovered::records)
        .containsExactly(new StoreRecord.Voted(BALLOT, 0, Value.NOOP));
    assertThat(disk.start).isZero();
    syncs.removeFirst().run();
    assertThat(disk.start).isEqualTo(before);
  }

  /** Deliveries, and those that a start tells of again. */
  static List<Effect> deliveries() {
    Effect.Deliver delivery = new Effect.Deliver(0, Value.NOOP, Outcome.NOOP, 0);
    return List.of(delivery, new Effect.Redelivered(delivery));
  }

  /** Whoever started from it would never be told of the delivery again. */
  @ParameterizedTest
  @MethodSource("deliveries")
  void aCheckpointIsNotWrittenWhileADeliveryWaits(Effect delivery) {
    Effect checkpoint =
        new Effect.Store(new StoreRecord.Checkpoint(1, BALLOT, 1, 0, new byte[100], List.of()));
    step(vote(0), delivery);
    int before = disk.bytes.length;

    step(checkpoint, learn(5));
    step(vote(1));
    assertThat(disk.bytes).hasSize(before);

    disk.done();
    assertThat(released).containsExactly(delivery);
    assertThat(disk.bytes).hasSizeGreaterThan(before + 100);

    disk.done();
    assertThat(released).containsExactly(delivery, learn(5));
    assertThat(read().records()).hasSize(2);
  }
}
