package io.quorate.hosts.stepfeed;

import static io.quorate.hosts.Bench.bytes;
import static io.quorate.hosts.Bench.digest;
import static io.quorate.hosts.Bench.draft;
import static io.quorate.hosts.Bench.unsure;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.votes.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A replayed step is compared with its record. */
final class StepProofTest {

  private final Request request = new Bench("S1", "majority", true).logs("put");

  private StepVotes.Outcome outcome(boolean isWhole, String... datagrams) {
    List<Reply> replies =
        IntStream.range(0, datagrams.length)
            .mapToObj(place -> new Reply(request, place, 0, bytes(datagrams[place]), false))
            .toList();
    return new StepVotes.Outcome(request, replies, isWhole, 0);
  }

  private boolean passes(ReplyDigest record, String... datagrams) {
    return StepProof.check(outcome(true, datagrams), record) == null;
  }

  @Test
  void aWholeRecordDemandsTheSameDatagramsAndNoMore() {
    assertThat(passes(digest("a", "b"), "a", "b")).isTrue();
    assertThat(passes(digest("a", "b"), "a")).isFalse();
    assertThat(passes(digest("a", "b"), "a", "c")).isFalse();
    assertThat(passes(digest("a", "b"), "b", "a")).isFalse();
    assertThat(passes(digest("a", "b"), "a", "b", "c")).isFalse();
  }

  @Test
  void aRecordWhoseEndWasLostDemandsItsBeginning() {
    assertThat(passes(draft("a"), "a", "b")).isTrue();
    assertThat(passes(draft("a"), "b", "a")).isFalse();
  }

  @Test
  void aReplyThatMayDifferOrHasNoRecordDemandsNothing() {
    assertThat(passes(unsure("a"), "b")).isTrue();
    assertThat(passes(ReplyDigest.NONE, "b")).isTrue();
    assertThat(passes(digest("a").merged(digest("a", "b")), "c")).as("of release 0.6.0").isTrue();
  }

  @Test
  void aLostReportFailsTheProofUnlessTheStepHadSentNothing() {
    assertThat(StepProof.check(outcome(false, "a"), digest("a")))
        .matches(failure -> failure.kind() == Feed.Failure.Kind.LOST);
    assertThat(StepProof.check(outcome(false), digest(""))).isNull();
  }

  @Test
  void aStepWithALostReportIsRecordedUpToTheGap() {
    List<Reply> withGap = new ArrayList<>(outcome(true, "a", "b", "c", "d").replies());
    withGap.remove(2);

    assertThat(new StepVotes.Outcome(request, withGap, false, 0).digest())
        .isEqualTo(draft("a", "b"));
    assertThat(outcome(false).digest()).isEqualTo(ReplyDigest.NONE);
  }
}
