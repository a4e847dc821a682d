package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.node.RefusedException.Reason;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** A proposal in a term counts only if no other leader has written to the log before it. */
final class TermsTest {

  private final VirtualCluster cluster = new VirtualCluster();

  private long claim(int id) {
    return cluster.get(cluster.group(id).claimTerm());
  }

  private CompletableFuture<byte[]> propose(int id, long term, String command) {
    return cluster.group(id).proposeInTerm(term, bytes(command));
  }

  private void assertNotLeader(CompletableFuture<?> future) {
    assertThatThrownBy(() -> cluster.get(future))
        .cause()
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.reason()).isEqualTo(Reason.NOT_LEADER));
  }

  @Test
  void aTermLastsAsLongAsItsLeader() {
    cluster.found();
    long term = claim(1);
    cluster.propose(2, "a");

    assertThat(claim(1)).isEqualTo(term);
    assertThat(text(cluster.get(propose(1, term, "b")))).isEqualTo("2");
    assertNotLeader(cluster.group(2).claimTerm());
  }

  @Test
  void aPausedLeadersDecisionIsRefused() {
    cluster.found();
    long term = claim(1);
    cluster.loop(1).setPaused(true);
    CompletableFuture<byte[]> expiry = propose(1, term, "expire");
    cluster.propose(2, "renew");
    cluster.loop(1).setPaused(false);

    assertNotLeader(expiry);
    assertThat(cluster.read(1)).isEqualTo("renew");
  }

  @Test
  void aTermDoesNotReturnWithItsLeader() {
    cluster.found();
    long first = claim(1);
    cluster.get(cluster.group(2).transferLeadership(2));
    long second = claim(2);
    cluster.get(cluster.group(1).transferLeadership(1));

    assertNotLeader(propose(1, first, "late"));
    assertThat(List.of(first, second, claim(1))).isSorted().doesNotHaveDuplicates();
    assertThat(cluster.read(3)).isEmpty();
  }

  @Test
  void aMemberThatStartsFromASnapshotDecidesAlike() {
    cluster.found();
    long term = claim(1);
    cluster.read(3);
    cluster.get(cluster.group(3).snapshot());
    cluster.crash(3);
    cluster.start(3);
    cluster.get(propose(1, term, "a"));

    assertThat(cluster.read(3)).isEqualTo("a");
  }

  @Test
  void anUnknownOutcomeCannotBeRetriedWithoutItsCondition() {
    cluster.found();
    long term = claim(1);
    cluster.loss = (_, _, _) -> true;

    assertThatThrownBy(() -> cluster.get(propose(1, term, "a")))
        .cause()
        .isInstanceOfSatisfying(
            UnknownOutcomeException.class, e -> assertThat(e.requestId()).isEmpty());
  }

  @Test
  void termsNeedFormat3() {
    cluster.settings = config -> config.withFormat(config.id() == 3 ? 2 : 3);
    cluster.found();

    assertThatThrownBy(() -> claim(1)).hasMessageContainingAll("format 3", "node 3");
  }
}
