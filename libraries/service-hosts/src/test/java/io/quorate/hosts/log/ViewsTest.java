package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member follows the views of its log. The numbers are offsets. */
final class ViewsTest {
  private static final int H2 = 1;

  private final Views views = new Views();

  private void order(long offset, int next, long from) {
    View before = views.latest();
    View after = before.after(Bench.proposal(before, next, from), offset);
    assertThat(views.add(offset, after)).as("a new view begins").isTrue();
  }

  private void seal(long offset) {
    order(offset, View.SEAL, 0);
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
    assertThat(views.at(900).isAll()).isTrue();
  }

  @Test
  void aStoredViewOfOneHostCoversTheRequestsThatItHasTakenOver() {
    seal(100);
    order(200, H2, 60);
    order(300, View.ALL, 0);

    assertThat(List.of(50L, 60L, 250L, 300L))
        .map(offset -> views.at(offset).host())
        .containsExactly(View.ALL, H2, H2, View.ALL);
  }
}
