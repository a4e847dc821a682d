package io.quorate.fabric.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.trace.RecordedLabels.Stored;
import io.quorate.fabric.trace.RecordedLabels.Vote;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.store.StoreRecord;
import org.junit.jupiter.api.Test;

/** A reworded label would otherwise cost explanations a remark in silence. */
final class RecordedLabelsTest {
  private final PaxosLabels labels =
      new PaxosLabels(
          () -> {
            throw new AssertionError("a record is described without its replica");
          },
          _ -> "c1.0 4 (copy 2)");

  @Test
  void aVoteIsReadAsItWasWritten() {
    String vote = labels.describe(new StoreRecord.Voted(new Ballot(2, 1), 7, Value.NOOP));

    assertThat(Stored.VOTE.is(vote)).isTrue();
    assertThat(RecordedLabels.votes(vote)).containsExactly(new Vote(7, "c1.0 4 (copy 2)", "2.1"));
  }

  @Test
  void promisesAndDecisionsAreRecognised() {
    String own = labels.describe(new StoreRecord.Delivered(7, null));
    String told = labels.describe(new StoreRecord.Delivered(7, Value.NOOP));
    String promise = labels.describe(new StoreRecord.Promised(new Ballot(2, 1)));

    assertThat(RecordedLabels.isOwnVote(own)).isTrue();
    assertThat(RecordedLabels.isOwnVote(told)).isFalse();
    assertThat(Stored.PROMISE.is(promise)).isTrue();
  }
}
