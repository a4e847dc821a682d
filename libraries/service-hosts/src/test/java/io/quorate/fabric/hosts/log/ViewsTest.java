package io.quorate.fabric.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A member follows the views of its log. The numbers are offsets. */
final class ViewsTest {
  private static final int H1 = 0;
  private static final int H2 = 1;
  private static final int H3 = 2;

  private final Views views = new Views();

  private void order(long offset, int next, long from) {
    View before = views.latest();
    View after = before.after(before.proposal(next, from), offset);
    assertThat(views.add(offset, after)).as("a new view begins").isTrue();
  }

  private void seal(long offset) {
    order(offset, View.SEAL, 0);
  }

  private List<Integer> votersOn(long offset) {
    return IntStream.of(H1, H2, H3).filter(host -> views.mayVote(host, offset)).boxed().toList();
  }

  @Test
  void allHostsVoteAtFirst() {
    assertThat(votersOn(50)).containsExactly(H1, H2, H3);
    assertThat(views.sealedBelow()).isZero();
    assertThat(views.endOfAlone(50)).isZero();
  }

  @Test
  void aSealEndsAllVotesBeforeAndAfterIt() {
    seal(100);

    assertThat(votersOn(50)).isEmpty();
    assertThat(votersOn(150)).isEmpty();
    assertThat(views.sealedBelow()).isEqualTo(100);
  }

  @Test
  void aHostThatVotesAloneTakesTheOpenRequestsOver() {
    seal(100);
    order(200, H2, 60);

    assertThat(votersOn(50)).isEmpty();
    assertThat(List.of(60L, 150L, 250L)).map(this::votersOn).containsOnly(List.of(H2));
    assertThat(views.sealedBelow()).isEqualTo(60);
    assertThat(views.takenFrom(0, H1)).isEqualTo(60);
    assertThat(views.takenFrom(0, H2)).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void afterTheReturnToAllHostsTheLoneHostFinishesItsRequests() {
    seal(100);
    order(200, H2, 100);
    order(300, View.ALL, 0);

    assertThat(votersOn(250)).containsExactly(H2);
    assertThat(votersOn(350)).containsExactly(H1, H2, H3);
    assertThat(views.endOfAlone(350)).isEqualTo(300);
  }

  @Test
  void allHostsAnswerTheRequestsBehindASealThatNoHostHasUsed() {
    seal(100);
    order(200, View.ALL, 0);

    assertThat(votersOn(50)).isEmpty();
    assertThat(votersOn(150)).containsExactly(H1, H2, H3);
  }

  @Test
  void anEntryThatRepeatsTheViewBeginsNone() {
    seal(100);

    assertThat(views.add(150, views.latest())).isFalse();
  }

  @Test
  void anEntryWithoutAViewShowsThatAllHostsVoteAgain() {
    seal(100);
    order(200, H2, 100);

    assertThat(views.add(900, null)).isTrue();
    assertThat(votersOn(900)).containsExactly(H1, H2, H3);
  }
}
