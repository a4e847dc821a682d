package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Hosts;
import io.quorate.paxos.cluster.Setup;
import io.quorate.paxos.store.Recovered;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader starts from a copy of its disk from before its last start, while a proposal of that
 * start is in the network. {@link Hosts} throws if two members deliver different values in a slot.
 */
final class RestoredLeaderTest {

  private final Hosts hosts = new Hosts(Setup.of(3));

  private int leader() {
    for (int tick = 0; tick < 10_000 && hosts.leader().isEmpty(); tick++) {
      hosts.run(1);
    }
    return hosts.leader().orElseThrow().config().self();
  }

  /** Restarts the group after a write, and returns the disks from before that. */
  private List<Recovered> restartAll() {
    assertThat(hosts.ask("put k zero")).isEqualTo("ok");
    hosts.run(100);
    List<Recovered> copies = IntStream.rangeClosed(1, 3).mapToObj(hosts::copy).toList();
    hosts.restart(1, 2, 3);
    hosts.deliver();
    return copies;
  }

  /** The late proposal reaches only {@code witness}, which then misses the next election. */
  private void restoreDuringAProposal(int leader, Recovered copy, int witness, boolean restarts) {
    hosts.lose("* " + leader + "->" + (6 - leader - witness));
    hosts.delay("ACCEPT *->" + witness, "LEARN *->" + witness);
    hosts.submit("put k first");
    hosts.lose();
    hosts.startWith(leader, copy);
    hosts.deliver();
    if (restarts) {
      hosts.restart(witness);
      hosts.deliver();
    }
    hosts.delay();
    hosts.lose("* " + witness + "->*");
    hosts.deliver();
    hosts.lose("* " + witness + "->*", "* *->" + witness);

    assertThat(hosts.ask("put k second")).isEqualTo("ok");
    hosts.lose();
    hosts.run(100);
    assertThat(hosts.ask("get k")).isEqualTo("ok second");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMemberThatHasAnsweredTheJoinRefusesTheLateProposal(boolean restarts) {
    List<Recovered> copies = restartAll();
    int leader = leader();

    restoreDuringAProposal(leader, copies.get(leader - 1), leader % 3 + 1, restarts);
  }

  @Test
  void soDoesAMemberThatHasNeverHeardOfTheForgottenBallot() {
    List<Recovered> copies = restartAll();
    hosts.lose("* 3->*", "* *->3");
    int leader = leader();

    restoreDuringAProposal(leader, copies.get(leader - 1), 3, false);
  }
}
