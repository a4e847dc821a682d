package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A member starts again with a copy of its disk from before its first start. */
final class RepeatedFirstStartTest {
  private static final int CLUSTER_ID = 2;

  private final Hosts hosts = new Hosts(Setup.of(3).clusterId(CLUSTER_ID));

  private void startAsNew(int node) {
    hosts.startWith(
        node, new Recovered(List.of(Bootstrap.newGroup(hosts.config(node), CLUSTER_ID))));
    hosts.deliver();
  }

  /** Nobody has heard of its first proposal yet, so the group still looks new. */
  @Test
  void theFirstLeaderDoesNotUseItsBallotAgain() {
    hosts.deliver();
    hosts.delay("ACCEPT", "LEARN");
    hosts.submit("put k first");

    startAsNew(1);
    hosts.submit("put k second");
    hosts.delay();
    hosts.deliver();

    assertThat(hosts.ask("put k third")).isEqualTo("ok");
    assertThat(hosts.replica(1).promised().round()).isPositive();
  }

  /** No member remembers the earlier start. */
  @Test
  void theSameHoldsIfAProposalOutlastsARestartOfAllOthers() {
    hosts.deliver();
    hosts.delay("ACCEPT", "LEARN");
    hosts.submit("put k first");
    hosts.stop(1);
    hosts.restart(2, 3);
    hosts.deliver();

    startAsNew(1);
    hosts.run(10);
    hosts.submit("put k second");
    hosts.delay();
    hosts.deliver();
    hosts.restart(2);
    hosts.deliver();

    assertThat(hosts.ask("put k third")).isEqualTo("ok");
    assertThat(hosts.replica(1).trouble()).isNull();
  }

  @Test
  void aFollowerThatHasSaidNothingTakesPartAgain() {
    hosts.deliver();

    startAsNew(2);
    hosts.stop(3);

    assertThat(hosts.ask("put k first")).isEqualTo("ok");
  }
}
